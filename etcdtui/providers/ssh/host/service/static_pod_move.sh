# Moves a static pod's manifest into or out of the kubelet's directory, and never over another file.
# Inputs: its current path and its new path.
# Output: "already" if it had been moved.

from=${1:?} to=${2:?}
if [ -e "$from" ] && [ -e "$to" ]; then echo "both $from and $to exist: one of them must go" >&2; exit 1; fi
if [ -e "$to" ]; then echo already; exit 0; fi
if [ ! -e "$from" ]; then echo "neither $from nor $to exists" >&2; exit 1; fi
# A relative symlink must lead to the same file from its new directory, which is one level up or down.
if link=$(readlink -- "$from") && [ "$link" = "${link#/}" ]; then
    here=${from%/*} there=${to%/*}
    if [ "${here%/*}" = "$there" ]; then link=${here##*/}/$link
    else case $link in "${there##*/}"/*) link=${link#*/};; *) link=../$link;; esac; fi
    ln -s -- "$link" "$to" && rm -- "$from"
else mv -n -- "$from" "$to"; fi && [ -e "$to" ] && [ ! -e "$from" ]
