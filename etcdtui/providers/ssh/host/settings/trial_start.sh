# Starts the shell for a trial start, with an empty environment and never as root. It has etcd as descriptor
# 9.
# Inputs: etcd's binary, its working directory, and its image or nothing. The shell reads its script from
#   stdin.
# Output: that script's output, or why there was no trial.

program=$1 cwd=$2 image=$3 why=''
case $program in /proc/*) [ -e "$program" ] || from_image "$image";; *) from_image "$image";; esac
is_etcd "$program" || { echo "${why:-its etcd binary is not accessible}"; exit; }
exec 9<"$program"
cd -- "$cwd" 2>/dev/null || :
if [ "$me" = 0 ]; then
    become 65534 65534 || exit
    ! setpriv --no-new-privs true 2>/dev/null || as="$as setpriv --no-new-privs"
    exec $as env -i "PATH=$PATH" sh
fi
trusted "$program" && exec env -i "PATH=$PATH" sh
echo "other accounts can replace $program"
