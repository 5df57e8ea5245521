"""The script that changes the addresses in a control plane's files. The kubeadm lab runs it on them."""

import subprocess

from etcdtui.providers.ssh.host.kubeadm.old_address import sed_script


def test_sed_swaps_whole_addresses():
    script = sed_script({"10.0.0.1": "10.0.0.2", "10.0.0.2": "10.0.0.1"})
    text = "//10.0.0.1:6443 10.0.0.2 10.0.0.11 110.0.0.1 10a0b0c1"
    result = subprocess.check_output(["sh", "-c", f"sed {script}"], input=text, text=True)
    assert result == "//10.0.0.2:6443 10.0.0.1 10.0.0.11 110.0.0.1 10a0b0c1"
