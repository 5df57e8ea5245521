# Prints the files that may say how etcd was started. Other files do not leave the host.
# Inputs: the pattern of the log lines to keep, then the paths.
# Output: for each path, its text and a NUL.

pattern=$1; shift
for path; do
    case $path in
    *.log | *.out) tail -c 200000000 -- "$path" | grep -aE -- "$pattern" | tail -n 300;;
    *) ! head -c 262144 -- "$path" | grep -qiE 'data.dir|(peer|client).urls|config.file' || head -c 262144 -- "$path";;
    esac 2>/dev/null | tr -d '\000'
    printf '\000'
done
