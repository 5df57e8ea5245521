"""Wrappers that make every lab host reject the options that systemd 219 (CentOS 7) does not support."""

TOOLS = ("systemctl", "journalctl", "timedatectl")
SCRIPT = r"""#!/bin/sh
# Stands before a program of systemd and refuses what that of systemd 219 has not. It proves nothing of what
# 219 answers.
name=${0##*/}
refuse() { echo "$name: unrecognized option '$1'" >&2; exit 1; }
for word; do
    case $name:$word in
    *:--) break;;
    systemctl:-[tpalqHMfnos]* | systemctl:--type=* | systemctl:--state=* | systemctl:--property=*) ;;
    systemctl:--all | systemctl:--full | systemctl:--kill-who=* | systemctl:--signal=* | systemctl:--force) ;;
    systemctl:--lines=* | systemctl:--quiet | systemctl:--no-block | systemctl:--no-legend) ;;
    systemctl:--no-pager | systemctl:--no-reload | systemctl:--runtime | systemctl:--version) ;;
    journalctl:-[abefklmnopqruxDFM]* | journalctl:--since* | journalctl:--until* | journalctl:--no-pager) ;;
    journalctl:--all) ;;
    *:-*) refuse "$word";;
    timedatectl:show | systemctl:revert | systemctl:clean | systemctl:freeze) refuse "$word";;
    esac
done
exec "/usr/bin/$name" "$@"
"""
