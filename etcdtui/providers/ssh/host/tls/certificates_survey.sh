# Prints the public content of certificate and key files.
# Inputs: the files, and directories whose files are meant.
# Output: "kubeadm" if that is installed. Then for each file "@ PATH", its certificates, "%" and its public
#   key.

command -v kubeadm >/dev/null && echo kubeadm
for given; do for file in "$given" "$given"/*; do
    case $file in *.before-* | *.undone-* | *[!\ -~]*) continue;; esac
    [ -f "$file" ] && [ -r "$file" ] && [ "$(wc -c < "$file")" -lt 1000000 ] || continue
    printf '\n@ %s\n' "$file"
    certificates "$file"
    printf %%
    ! grep -q 'PRIVATE KEY' "$file" || public_key "$file"
done; done
exit 0
