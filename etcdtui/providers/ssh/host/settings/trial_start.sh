program=$1 why=''
case $1 in /proc/*) [ -e "$1" ] || from_image "$3";; *) from_image "$3";; esac
set -- "$program" "$2"
is_etcd "$1" || { echo "${why:-its etcd binary is not accessible}"; exit; }
exec 9<"$1"
cd -- "$2" 2>/dev/null || :
if [ "$me" = 0 ]; then
    become 65534 65534 || exit
    ! setpriv --no-new-privs true 2>/dev/null || as="$as setpriv --no-new-privs"
    exec $as env -i "PATH=$PATH" sh
fi
trusted "$1" && exec env -i "PATH=$PATH" sh
echo "other accounts can replace $1"
