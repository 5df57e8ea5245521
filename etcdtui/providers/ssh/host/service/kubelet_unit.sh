# Describes the kubelet's unit, and what may keep it from starting.
# Inputs: none.
# Output: lines NAME=VALUE: properties of the unit, Uptime, Now, and Swap if swap is an obstacle. Then its
#   client certificate.

systemctl show -pLoadState -pActiveState -pSubState -pMainPID -pExecMainStartTimestampMonotonic kubelet
read -r up _ < /proc/uptime; echo "Uptime=$up"; echo "Now=$(date +%s)"
config=/var/lib/kubelet/config.yaml conf=/etc/kubernetes/kubelet.conf
pid=$(systemctl show -pMainPID kubelet | cut -d= -f2)
if [ -r $config ] && grep -q ^/ /proc/swaps && ! grep -q '^ *failSwapOn: *false' $config &&
    ! grep -qa -e --fail-swap-on=false "/proc/$pid/cmdline"; then
    echo Swap=on
fi
{ sed -n 's/^ *client-certificate-data: *//p' $conf | base64 -d
  cat -- "$(sed -n 's/^ *client-certificate: *//p' $conf)"; } |
    sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p'
