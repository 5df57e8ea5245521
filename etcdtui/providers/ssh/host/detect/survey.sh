# Continues probe.sh: finds what runs each etcd process, and the units, containers and static pods that could
# start one.
# Inputs:
#   unit, processes, shown  from probe.sh: the unit, the PIDs of etcd, and the properties of the unit
#   bus_path                the unit's name as a part of a D-Bus path
#   known_units             the usual units of distributions, separated by spaces
#   wants_container         1 to list the containers even if an etcd runs outside of them
# Output: lines for `parse_probe`.

: "${bus_path=}" "${known_units=}" "${wants_container=}"
swarm='{{with index .Config.Labels "com.docker.swarm.service.name"}}{{.}}{{end}}'
about="{{.HostConfig.AutoRemove}} {{.Name}} $swarm"
units=$unit running=''
# Sets $cgroup for a process, like the probe: to the one in the systemd hierarchy, or else the last one.
group_of() {
    cgroup=''
    while IFS= read -r row; do
        cgroup=$row
        case $row in *:name=systemd:*) break;; esac
    done 2>/dev/null < "/proc/$1/cgroup"
}
# Prints the host paths of the directories that are mounted into a container.
mounts() {
    awk '
    FNR == NR { device[NR] = $3; root[NR] = $4 == "/" ? "" : $4; at[NR] = $5 == "/" ? "" : $5; next }
    $5 ~ /^\/(proc|sys|dev|)(\/|$)/ { next }
    {
        best = 0
        for (n in device)
            if (device[n] == $3 && index($4 "/", root[n] "/") == 1)
                if (!best || length(root[n]) > length(root[best])) best = n
        if (best) print at[best] substr($4, length(root[best]) + 1), $5
    }' /proc/self/mountinfo "/proc/$1/mountinfo" 2>/dev/null | while read -r source target; do
        [ ! "$source" -ef "/proc/$1/root$target" ] || line mount "$source $target"
    done
}
# Prints the unit whose docker, nerdctl or ctr process runs a container, matched by ID, name or etcd flags.
client() {
    local id="$1" name="$2" flags="$3"
    for q in $(grep -lxE 'docker|nerdctl|ctr' /proc/[0-9]*/comm 2>/dev/null); do
        case " $(tr '\0=' '  ' 2>/dev/null < "${q%comm}cmdline")" in
        *" $id "* | *" $name "* | *" $flags") ;;
        *) continue;;
        esac
        # Ignore user units, because a user can name any program docker.
        line runner "$(sed -n '$!d; /user\.slice/d; s|^[^/]*\(/[^/]*\.slice\)*/\([^/]*\.service\).*|\2|p' \
            "${q%comm}cgroup")"
    done
}
for p in $processes; do
    group_of "$p"; last=$cgroup
    printf 'proc %s\n' "$p"
    case $last in *.service*)
        name=${last%%.service*}.service name=${name##*/} units="$units $name"
        if [ "$name" = "$unit" ]; then printf '%s\n' "$shown"
        else systemctl show -p MainPID -- "$name" 2>/dev/null; fi | sed -n 's/^MainPID=/main /p';;
    esac
    # A value can have several lines, such as a key in PEM format.
    tr '\n\0' '\1\n' 2>/dev/null < "/proc/$p/environ" |
        sed -nE 's/^(ETCD_|GO[A-Z]+=|(HTTPS?|NO)_PROXY=|(https?|no)_proxy=|SUPERVISOR_(GROUP|PROCESS)_NAME=)/env &/p'
    line exe "$(readlink "/proc/$p/exe" 2>/dev/null)"
    # A bare "etcd" was found in the PATH of whoever started it, and our login has another.
    tr '\0' '\n' 2>/dev/null < "/proc/$p/environ" | sed -n 's/^PATH=//p' | tr : '\n' | while IFS= read -r folder; do
        case $folder in /*) [ ! "$folder/etcd" -ef "/proc/$p/exe" ] || { line on_path "$folder/etcd"; break; };; esac
    done
    # etcd logs to stderr. A terminal, a pipe or a socket is no log file.
    for stream in "/proc/$p/fd/2" "/proc/$p/fd/1"; do
        [ ! -f "$stream" ] || { line out "$(readlink "$stream" 2>/dev/null)"; break; }
    done
    line cwd "$(readlink "/proc/$p/cwd" 2>/dev/null)"
    # In a container, paths refer to its image.
    if [ ! "/proc/$p/root" -ef / ] && [ -d "/proc/$p/root" ]; then
        echo 'contained yes'
        case $last in *kubepods*) ;; *) mounts "$p";; esac
    fi
    parent=$p group=$last
    for _ in 1 2 3 4 5 6; do
        # Use only shell builtins, because there may be many etcd processes with many ancestors.
        read -r stat 2>/dev/null < "/proc/$parent/stat" || break
        set -- ${stat##*) }
        parent=$2
        [ "$parent" -gt 1 ] 2>/dev/null && read -r called 2>/dev/null < "/proc/$parent/comm" || break
        line above "$parent $called"
        case $called in
        runsv) line folder "$(readlink "/proc/$parent/cwd" 2>/dev/null)";;
        conmon | containerd-shim*)
            group="$group $(tr '\0' ' ' < "/proc/$parent/cmdline" 2>/dev/null)"
            group_of "$parent"
            runner=$(printf '%s\n' "$cgroup" | sed -n 's|.*/\([^/]*\.service\)\(/.*\)*$|\1|p')
            [ -z "$runner" ] || ! systemctl show -p MainPID -- "$runner" | grep -qx "MainPID=$parent" ||
                line runner "$runner"
            break;;
        esac
    done
    case $group in
    *kubepods*)
        for folder in /var/log/pods/*_"$(printf '%s\n' "$last" | sed 's/.*pod\([0-9a-f]*\).*/\1/')"; do
            [ ! -d "$folder" ] || line called "$(basename "$folder")"
        done
        continue;;
    *k8s.io* | *crio*) continue;;
    *libpod*) tool=podman;;
    *docker* | *moby*) tool=docker;;
    *nerdctl* | *containerd-shim*) tool=nerdctl;;
    *) continue;;
    esac
    id=$(printf '%s\n' "$group" | grep -oE '[0-9a-f]{64}' | head -n 1)
    # With ctr, the container ID can be any name.
    [ -n "$id" ] || id=$(printf '%s\n' "$group" | sed -n 's/.* -id \([^ ]*\) .*/\1/p')
    running="$running $tool=$id"
    # The engine is asked about all containers below.
    [ -z "$wants_container" ] || { line container "$tool $id"; continue; }
    found=$("$tool" inspect --format "$about" "${id:--}" 2>/dev/null)
    network=$(stat -c %i /proc/self/net/dev 2>/dev/null)
    [ "$(stat -c %i "/proc/$p/net/dev" 2>/dev/null)" = "$network" ] || echo 'isolated yes'
    set -- $found
    [ -z "$found" ] || line container "$tool $id $found"
    name=${2#/} given=$(tr '\0=' '  ' 2>/dev/null < "/proc/$p/cmdline" | sed 's/^[^ ]* //')
    [ "$tool" = podman ] || client "${id:--}" "${name:--}" "${given:--}"
done
if [ -n "$unit" ]; then
    # busctl prints a line for each property, and stops at one that an old systemd lacks.
    properties='ExecStart Environment EnvironmentFiles ExecStartEx'
    busctl get-property org.freedesktop.systemd1 "/org/freedesktop/systemd1/unit/$bus_path" \
        org.freedesktop.systemd1.Service $properties 2>/dev/null | for property in $properties; do
            ! IFS= read -r value || line unit "bus $property=$value"
        done
    # EnvironmentFile may be a glob pattern.
    printf '%s\n' "$shown" | sed -n 's/ (ignore_errors=[a-z]*)$//; /[*?[]/s/^EnvironmentFiles=//p' |
        while read -r pattern; do
            for file in $pattern; do [ ! -f "$file" ] || line unit "files of $pattern=$file"; done
        done
    case $shown in *WorkingDirectory=~* | *WorkingDirectory=!~*)
        account=$(printf '%s\n' "$shown" | sed -n 's/^User=//p')
        line unit "home=$(getent passwd "${account:-0}" 2>/dev/null | awk -F: '{ print $6 }')";;
    esac
    # A wrapper script may also be named etcd.
    printf '%s\n' "$shown" | sed -n 's/^ExecStart=.*{ path=\(.*\) ; argv\[\]=.*/\1/p' |
        while read -r program; do
            [ "$(head -c 2 -- "$program" 2>/dev/null)" != '#!' ] || line unit "scripts=$program"
        done
fi
[ -z "$units" ] || for name in $(printf '%s\n' $units | sort -u); do
    for p in $(grep -lF "/$name" /proc/[0-9]*/cgroup 2>/dev/null | head -n 40); do
        p=${p#/proc/} p=${p%/cgroup}
        IFS= read -r called 2>/dev/null < "/proc/$p/comm" || continue
        program=$(readlink "/proc/$p/exe" 2>/dev/null) || program=$called
        program=${program##*/}
        case $program in *' '*) program=$(printf %s "$program" | tr ' ' _);; esac
        line beside "$p $program $called"
        group_of "$p"; line within "$cgroup"
    done
done
read -r called < /proc/sys/kernel/hostname; echo "host $called"
called=''; read -r called 2>/dev/null < /etc/machine-id; line machine "$called"
# Matches the etcd binary, a script that starts it, or a snap.
starts='([/ "@+!:=-]etcd|[/ ](start|run)[-_]?etcd|/etcd[-_.]?(wrapper|start|run)|/snap run [a-z.-]*etcd)'
starts="$starts([.]sh)?([^A-Za-z0-9._/-]|\$)"
matches=$(set --
for d in /etc/systemd/system /run/systemd/system /run/systemd/generator \
    /usr/local/lib/systemd/system /lib/systemd/system /usr/lib/systemd/system; do
    [ $d != /lib/systemd/system ] || [ ! $d -ef /usr$d ] || continue
    for file in "$d"/*.service; do
        [ -f "$file" ] || continue
        # systemctl also shows the command of a unit that only root can read.
        if [ -r "$file" ]; then set -- "$@" "$file"; else printf 'etcd %s\n' "${file##*/}"; fi
    done
done
[ $# = 0 ] || awk -v etcd="$starts" -v usual=" $known_units " '
    FNR == 1 { text = ""; name = FILENAME; sub(/.*\//, "", name) }
    { text = text " " $0 }
    /\\$/ { sub(/\\$/, "", text); next }
    text ~ /^[ \t]*ExecStart[ \t]*=/ {
        if (text ~ /[\/= ](k3s|rke2|k0s)[^a-z0-9].*(server|controller)/ || index(usual, " " name " "))
            print "server", name
        else if (text ~ etcd || name ~ /^etcd(2|-member|-server)?@?[.]service$/) print "etcd", name
    }
    { text = "" }
' "$@" 2>/dev/null | sort -u)
names=$([ -z "$matches" ] || printf '%s\n' "$matches" | sed -n 's/^etcd //p' | while read -r name; do
    case $name in
    *@.service)
        for file in /etc/systemd/system/*.wants/"${name%.service}"*.service; do
            [ ! -L "$file" ] || basename "$file"
        done;;
    *) printf '%s\n' "$name";;
    esac
done)
# Query all units in one call. There may be many, and some only mention etcd.
if [ -n "$names" ]; then
    listed=$(systemctl show -pId -pUnitFileState -pActiveState -pExecStart -- $names 2>/dev/null) ||
        is_absent /run/systemd/system || echo 'unlisted systemctl'
    printf '%s\n' "$listed" | sed 's/^/likely /'
fi
# The services of k3s, RKE2 and k0s, and the files that add to their configuration.
names=$([ -z "$matches" ] || printf '%s\n' "$matches" | sed -n '/@[.]service$/d; s/^server //p')
[ -z "$names" ] || systemctl show -pId -pUnitFileState -pActiveState -pSubState -pExecStart -pEnvironment \
    -pEnvironmentFiles -- $names 2>/dev/null | sed 's/^/server /'
[ ! -d /run/openrc ] || grep -lsE '^command=.*/(k3s|k0s)"?$' /etc/init.d/* | while read -r file; do
    set -- /etc/runlevels/*/"${file##*/}"
    state=''
    [ ! -L "$1" ] || state=enabled
    [ ! -L "/run/openrc/started/${file##*/}" ] || state="$state started"
    line init "${file##*/} $state"
done
for file in /etc/rancher/*/*.d/*.yaml /etc/rancher/*/*.d/*.yml; do
    [ ! -f "$file" ] || line dropin "$file"
done
# A process that has exited meanwhile may have been in a container, in a restart loop.
alive=''
for p in $processes; do
    [ -n "$alive" ] || read -r alive 2>/dev/null < "/proc/$p/cmdline"
done
# Leave the engines alone if an etcd runs outside of them, because a request can start their daemons.
described='{{json .}}{{println}}volumes {{range .Mounts}}{{if eq (print .Type) "volume"}}{{.Name}} {{end}}{{end}}'
[ -n "$alive" ] && [ -z "$running$wants_container" ] || for tool in docker podman nerdctl; do
    command -v "$tool" >/dev/null || continue
    case $tool in podman) state=/var/lib/containers; echo podman;; *) state=/var/lib/$tool;; esac
    # An engine without a state directory has never had a container.
    listed=$("$tool" ps -a --no-trunc --format '{{.ID}} {{.Image}} {{.Command}}' 2>/dev/null) ||
        { is_absent "$state" || echo "unlisted $tool"; continue; }
    ids=$({ printf '%s\n' "$listed" | sed -nE 's/^([0-9a-f]{12,64}) .*etcd.*/\1/p'
        printf '%s\n' $running | sed -n "s/^$tool=//p"; } | sort -u)
    [ -n "$ids" ] || continue
    found=$("$tool" container inspect --format "$described" $ids 2>/dev/null) || [ -n "$found" ] ||
        echo "unlisted $tool"
    printf '%s\n' "$found" |
        sed -E '/^[{]/!d; s/"[^"=]*[Pp][Aa][Ss][Ss][Ww][^"=]*=([^"\\]|\\.)*"/""/g; s/^/inspected '"$tool /"
    # Volumes with a driver or with options look empty while no container uses them.
    names=$(printf '%s\n' "$found" | sed -n 's/^volumes //p')
    set -- $names
    [ $# = 0 ] || "$tool" volume inspect --format '{{.Driver}}{{len .Options}} {{.Name}}' "$@" 2>/dev/null |
        sed -n "s/^local0 /volume $tool /p"
done
folders='' static='s/^[[:space:]]*"?staticPodPath"?:[[:space:]]*"?([^",]*[^",[:space:]]).*/\1/p'
for p in $(grep -lx kubelet /proc/[0-9]*/comm 2>/dev/null); do
    flag=''
    for word in $(tr '\0 ' '\n_' < "${p%comm}cmdline" 2>/dev/null); do
        case $word in --config | --config-dir | --pod-manifest-path) flag=$word=; continue;; esac
        word=$flag$word flag=''
        case $word in
        --pod-manifest-path=*) folders="$folders ${word#*=}";;
        --config=* | --config-dir=*)
            for file in "${word#*=}" "${word#*=}"/*.conf; do
                [ ! -f "$file" ] || folders="$folders $(sed -nE "$static" "$file" | tail -n 1)"
            done;;
        esac
    done
done
set -- $folders
[ $# != 0 ] || set -- /etc/kubernetes/manifests /var/lib/rancher/rke2/agent/pod-manifests
for folder; do
    folder=${folder%/}
    [ -d "${folder%/*}/" ] || continue
    grep -lE '(^|[^A-Za-z0-9._-])etcd([^A-Za-z0-9._-]|$)' "$folder"/* "${folder%/*}"/*.stopped-by-etcdtui \
        2>/dev/null | while read -r file; do line pod "$folder/$(basename "$file" .stopped-by-etcdtui)"; done
done
