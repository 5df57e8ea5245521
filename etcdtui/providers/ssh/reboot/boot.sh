# Defines `has_rebooted`, which is true if the host has booted since an earlier boot and since a job.
# Inputs: the directory of the jobs, the ID of the earlier boot, and the name of the job.
# Output: none.

jobs=$1 earlier=$2 job=$3
read -r boot < /proc/sys/kernel/random/boot_id || exit
has_rebooted() { [ "$boot" != "$earlier" ] && ! exists "$jobs/$boot-$job"; }
