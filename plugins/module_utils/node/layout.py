# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files and units of the prerequisites. A node reads them, and the controller plans their changes."""

from __future__ import annotations

RECORD = "/etc/steadfast/node.json"
DAEMON_RELOAD = ["systemctl", "daemon-reload"]

HOSTNAME = "/etc/hostname"
HOSTS = "/etc/hosts"
KEY = "/root/.ssh/id_ed25519.pub"
HOST_KEY = "/etc/ssh/ssh_host_ed25519_key.pub"
AUTHORIZED = "/root/.ssh/authorized_keys"
KNOWN_HOSTS = "/etc/ssh/ssh_known_hosts"
FIREWALL_TOOL = "/usr/local/lib/steadfast/firewall"
OPENINGS = "/etc/steadfast/openings.json"
FIREWALL_COMMAND = ("/usr/bin/python3", FIREWALL_TOOL)
FIREWALL_UNIT = "steadfast-firewall.service"
FIREWALL_UNIT_PATH = f"/etc/systemd/system/{FIREWALL_UNIT}"
FIREWALL_DROP_IN = "/etc/systemd/system/nftables.service.d/steadfast-firewall.conf"
FIREWALL_FILES = (FIREWALL_UNIT_PATH, FIREWALL_DROP_IN, OPENINGS, FIREWALL_TOOL)

UNITS = {
    "NetworkManager": "NetworkManager.service",
    "networkd": "systemd-networkd.service",
    "ifupdown": "networking.service",
}
#: The first file that matches an interface wins, and those of netplan and cloud-init begin with 10.
NETWORKD = "/etc/systemd/network/05-steadfast-{}"
KEYFILE = "/etc/NetworkManager/system-connections/steadfast-{}.nmconnection"
INTERFACES = "/etc/network/interfaces"
PATTERNS = {
    "networkd": [NETWORKD.format("*")],
    "NetworkManager": [KEYFILE.format("*")],
    "ifupdown": [INTERFACES, f"{INTERFACES}.d/*"],
}

#: daemons that take a VIP when they stop hearing each other
CONFIG_FILES = {
    "heartbeat.service": "/etc/ha.d/ha.cf",
    "corosync.service": "/etc/corosync/corosync.conf",
    "keepalived.service": "/etc/keepalived/keepalived.conf",
}

#: family -> unit and configuration of chrony. Sources: Debian's package; chrony-client.md at
#: github.com/canonical/ubuntu-server-documentation; chrony.spec of EL 9 at github.com/openela-main/chrony;
#: for EL 10 vars/RedHat_10.yml and tasks/main.yml at github.com/linux-system-roles/timesync.
CHRONY = {"Debian": ("chrony.service", "/etc/chrony/chrony.conf"), "RedHat": ("chronyd.service", "/etc/chrony.conf")}
#: On Debian their packages have these names too, and apt removes them for chrony.
OTHER_DAEMONS = ("systemd-timesyncd.service", "ntpsec.service", "ntp.service", "ntpd.service", "openntpd.service")

#: read after 99-sysctl.conf and a package's elasticsearch.conf, so that a boot ends with the same values as a run
SYSCTL = "/etc/sysctl.d/zz-steadfast-node.conf"
#: its name up to version 2.0.0
FORMER_SYSCTL = "/etc/sysctl.d/99-z-steadfast-node.conf"
WATCHDOG_UNIT = "steadfast-watchdog.service"
WATCHDOG = f"/etc/systemd/system/{WATCHDOG_UNIT}"
WATCHDOG_BLOCKLIST = "/etc/modprobe.d/steadfast-watchdog.conf"

INITIATOR = "/etc/iscsi/initiatorname.iscsi"
RULES = "/etc/udev/rules.d/99-steadfast-disks.rules"
NAMES = "/dev/disk/cluster"
MULTIPATH = "/etc/multipath.conf"
MULTIPATHD = "multipathd.service"

#: family -> the timers that install updates. Sources: Debian's package apt; automatic-updates.md at
#: github.com/canonical/ubuntu-server-documentation; dnf.spec of EL 9 at github.com/openela-main/dnf.
#: EL 10 has dnf-automatic too, and no dnf5 (github.com/minimization/content-resolver-input).
TIMERS = {"Debian": ["apt-daily-upgrade.timer"], "RedHat": ["dnf-automatic.timer", "dnf-automatic-install.timer"]}
DROP_IN = "/etc/systemd/system/{}.d/steadfast.conf"
APT = "/etc/apt/apt.conf.d/99steadfast-node"
NEEDRESTART = "/etc/needrestart/conf.d/steadfast.conf"

#: ends the pattern of a directory for semanage fcontext
SUBTREE_PATTERN = "(/.*)?"
