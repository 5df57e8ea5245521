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
