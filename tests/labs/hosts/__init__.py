"""The hosts lab: a jump host and four systemd nodes on a private network.

    python -m tests.labs.hosts build | up | down | status

Requires root on Linux. `build` installs missing packages with apt-get and creates a Debian tree in the cache.
`up` boots five systemd-nspawn machines on overlays of that tree. `down` removes the machines and networks.
"""
