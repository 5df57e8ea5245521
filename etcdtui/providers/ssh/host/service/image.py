"""Copies etcd's binaries out of a static pod's or a container's image. The host usually has none."""

from etcdtui.model.settings.config_file import load
from etcdtui.providers.ssh.host.detect.manifest import etcd_container, read_pod
from etcdtui.providers.ssh.host.host import Host

CACHES = ("/var/cache/etcdtui", "/opt/etcdtui-cache", "/run/etcdtui-cache", "/dev/shm/etcdtui-cache")  # noqa: S108
"""The later directories are for hosts whose /var is full or mounted with noexec."""

# Each `in_RUNTIME` sets `id` if that runtime has the image. `open_RUNTIME` makes its files available.
_RUNTIMES = r"""
sockets() {
    {
        for comm in $(grep -lsx kubelet /proc/[0-9]*/comm); do
            # Any user or container can name a process kubelet.
            [ "${comm%/*}/root" -ef / ] && grep -q '^Uid:.0[[:space:]]' "${comm%/*}/status" || continue
            flags=$(tr '\0' ' ' <"${comm%/*}/cmdline"); echo "$flags"
            cat -- "$(echo "$flags" | sed -n 's/.* --config[= ]\([^ ]*\).*/\1/p')"
        done
        cd /var/lib/kubelet && cat kubeadm-flags.env instance-config.yaml config.yaml
        cat /etc/crictl.yaml
    } 2>/dev/null | sed -nE 's,^[^#]*[rR]untime-?[eE]ndpoint[^/]*/*(/[[:alnum:]_./-]+).*,\1,p'
    printf '/run/%s/containerd.sock\n' containerd k3s/containerd k0s
}
ask_ctr() { timeout "${limit:-10}" ctr --connect-timeout 2s -a "$socket" -n k8s.io "$@"; }
in_containerd() {
    trusted ctr || return
    for socket in $(for path in $(sockets); do readlink -f -- "$path"; done | awk '!seen[$0]++'); do
        [ -S "$socket" ] && ours "$socket" || continue
        set -- $(ask_ctr images ls | awk '$1 == ENVIRON["image"] || $3 == ENVIRON["digest"] { print $1, $3 }')
        [ $# = 0 ] || { ref=$1 id=$2; return; }
    done
    return 1
}
open_containerd() {
    # The compressed layers may have been discarded, so prefer the snapshotter that Kubernetes uses.
    used=$(ask_ctr containers info "$(ask_ctr containers ls -q | head -n 1)" 2>/dev/null |
        sed -n 's/^ *"Snapshotter": "\([a-z0-9-]*\)",$/\1/p')
    others=$(ask_ctr plugins ls | awk '$1 ~ /snapshotter/ && $NF == "ok" { print $2 }' | sort -r)
    top=$(mktemp -d /run/etcdtui-image.XXXXXX) && mkdir "$top/root" || return
    layers=$top/root key=${top##*/} limit=40
    release() {
        ask_ctr images unmount --snapshotter "$snapshotter" --rm "$layers"; ask_ctr containers rm "$key"
    } >/dev/null 2>&1
    close() { release; rmdir "$layers" "$top"; }
    for snapshotter in $used $others; do
        # ctr 1.6 ignores --snapshotter in `images mount`, so first try a container that is never started.
        ask_ctr containers create --snapshotter "$snapshotter" "$ref" "$key" never-started &&
            mounts=$(ask_ctr snapshots --snapshotter "$snapshotter" mounts "$layers" "$key") &&
            sh -ec "$mounts" && return
        ask_ctr images mount --snapshotter "$snapshotter" "$ref" "$layers" && return
        release
    done
    return 1
}
# CRI-O has no command that reads an image, so follow the index of its storage.
records() { sed 's/{"id":/\n/g' "$store/overlay-$1/$1.json" 2>/dev/null; }
in_crio() {
    store=$(cat /etc/containers/storage.conf /etc/crio/crio.conf /etc/crio/crio.conf.d/* 2>/dev/null |
        sed -nE 's/^[[:space:]]*(graph)?root *= *"(.+)".*/\2/p' | tail -n 1)
    store=${store:-/var/lib/containers/storage}
    id=$(records images | sed 's/"names-history":[^]]*//' | grep -F -e "\"$image\"" -e "\"$digest\"" |
        sed -n '1s/.*"layer":"\([0-9a-f]*\)".*/\1/p')
    [ -n "$id" ] && ours "$store"
}
open_crio() {
    layer=$id layers=''
    while [ -n "$layer" ]; do
        layers="$layers $store/overlay/$layer/diff"
        layer=$(records layers | sed -n 's/^"'"$layer"'".*"parent":"\([0-9a-f]*\)".*/\1/p')
    done
}
ask_docker() { timeout 20 docker -H unix:///run/docker.sock "$@"; }
in_docker() {
    [ -S /run/docker.sock ] && trusted docker && id=$(ask_docker image inspect -f '{{.Id}}' -- "$image")
}
open_docker() {
    container=$(ask_docker create --network none "$id" never-started) || return
    close() { ask_docker rm -v "$container" >/dev/null; }
    fetch() { ask_docker cp -L "$container:$1" - 2>/dev/null | tar -xO >"$2" 2>/dev/null && [ -s "$2" ]; }
}
# A container's own engine has the image, which is given as ENGINE=ID.
in_engine() {
    case $image in docker=* | podman=*) engine=${image%%=*} id=${image#*=};; *) return 1;; esac
    trusted "$engine"
}
ask_engine() { if [ "$engine" = docker ]; then timeout 30 docker "$@"; else timeout 30 podman "$@"; fi; }
open_engine() {
    container=$(ask_engine create --pull never --network none "$id" never-started) || return
    close() { ask_engine rm -v "$container" >/dev/null; }
    # Podman always follows symlinks, and has no option for it.
    copy_out() { ask_engine cp -L "$container:$1" - || ask_engine cp "$container:$1" -; }
    fetch() { copy_out "$1" 2>/dev/null | tar -xO >"$2" 2>/dev/null && [ -s "$2" ]; }
}
"""
_COPY = r"""
close() { :; }
fetch() {
    [ "${3:-0}" -lt 8 ] || return
    for layer in $layers; do
        # A symlink's target is a path in the image, not on the host.
        case $(readlink -f -- "$layer${1%/*}")/ in "$(readlink -f -- "$layer")"/*) ;; *) continue;; esac
        if link=$(readlink -- "$layer$1"); then
            case $link in /*) ;; *) link=${1%/*}/$link;; esac
            fetch "$link" "$2" $((${3:-0} + 1)); return
        fi
        [ ! -f "$layer$1" ] || { cat -- "$layer$1" >"$2" || full=1; return; }
    done
    return 1
}
extract() {
    for folder in $folders; do fetch "${folder%/}/$1" "$part/$1" && chmod 755 "$part/$1" && return; done
    rm -f "${part:?}/$1"; return 1
}
PATH=$PATH:/usr/local/bin:/opt/bin:/var/lib/rancher/rke2/bin
export image="$1" digest="${1##*@}"
folders='/usr/local/bin /usr/bin /bin /opt/bitnami/etcd/bin /'
case $2 in /*) folders="$folders ${2%/*}";; esac
[ "$me" = 0 ] || { echo 'that needs root' >&2; exit 1; }
for runtime in engine containerd crio docker ''; do id=''; [ -z "$runtime" ] || ! "in_$runtime" || break; done
name=$(echo "$image" | sha256sum | cut -c 1-8)-$(echo "${id#*:}" | cut -c 1-16)
for cache in $caches; do
    [ ! -L "$cache" ] && ours "$cache" 2>/dev/null || continue
    # If no runtime answered, the ID is empty, and the latest copy for this reference matches.
    copy=$(ls -dt "$cache/$name"* 2>/dev/null | head -n 1)
    if [ -n "$copy" ] && ours "$copy/etcd"; then touch "$copy"; echo "$copy/etcd"; exit; fi
done
[ -n "$runtime" ] || { echo 'no running container runtime has it' >&2; exit 1; }
part=''
drop_part() { [ -z "$part" ] || rm -rf -- "$part"; }
trap 'close 2>/dev/null; drop_part' EXIT
trap 'exit 1' HUP INT TERM PIPE
"open_$runtime" || exit
for cache in $caches; do
    drop_part; full=''
    # Leave space for etcd's data, which may be on the same disk.
    [ "$(df -Pk "${cache%/*}" | awk 'NR == 2 { print $4 }')" -gt 200000 ] || continue
    { [ -d "$cache" ] || mkdir -m 755 "$cache"; } && [ ! -L "$cache" ] && ours "$cache" || continue
    find "$cache" -mindepth 1 -maxdepth 1 -mtime +7 -exec rm -rf {} + 2>/dev/null
    part=$(mktemp -d "$cache/part.XXXXXX") || continue
    extract etcd || { echo 'it has no etcd binary' >&2; exit 1; }
    extract etcdutl; extract etcdctl
    [ -z "$full" ] && [ -x "$part/etcd" ] || continue
    [ -n "$(version "$part/etcd")" ] || { echo 'its etcd does not run outside the container' >&2; exit 1; }
    chmod 755 "$part" && sync "$part"/* && mv -T "$part" "$cache/$name"
    if [ -x "$cache/$name/etcd" ]; then echo "$cache/$name/etcd"; exit; fi
done
echo '/var/cache needs 200 MB of free space and must allow execution' >&2; exit 1
"""
FROM_IMAGE = f"""
# shellcheck disable=SC2013,SC2046,SC2154,SC3013
copy_from_image() (caches='{" ".join(CACHES)}'{_RUNTIMES}{_COPY})
# shellcheck disable=SC2154
from_image() {{
    [ -n "$1" ] || return 0
    output=$(copy_from_image "$1" "$program" 2>&1 </dev/null) && copied=1 || copied=''
    output=$(printf '%s\\n' "$output" | tail -n 1)
    if [ -n "$copied" ]; then program=$output; else why="cannot read the image $1: $output"; fi
}}
"""
"""Shell function ``from_image IMAGE``, which scripts get through `tools.PROGRAM_FROM_IMAGE`.

It sets `program` to a cached copy of the image's etcd, with the restore tool next to it, or else sets `why`.
Only the image that the manifest names is read: anyone who can start a pod can put other images on the host.
"""


def pod_image(host: Host) -> str:
    """Return the full reference of the static pod's image, or a container's ``ENGINE=ID``. Else empty."""
    if (container := host.etcd.container) is not None:
        return f"{container.tool}={container.image_id}"
    if not host.etcd.is_pod:
        return ""
    try:
        return full_reference(str(etcd_container(load(read_pod(host.etcd.manifest, host.text)))["image"]))
    except ValueError, KeyError:
        return ""


def full_reference(image: str) -> str:
    """Return the name under which runtimes store an image: with a registry, and with a digest or a tag."""
    if image.startswith("sha256:"):
        return image
    name, _, digest = image.partition("@")
    *path, last = name.split("/")
    if not path or not ("." in path[0] or ":" in path[0] or path[0] == "localhost"):
        path.insert(0, "docker.io")
    if path == ["docker.io"]:
        path.append("library")
    last, _, tag = last.partition(":")
    return "/".join((*path, last)) + (f"@{digest}" if digest else f":{tag or 'latest'}")
