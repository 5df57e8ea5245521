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
