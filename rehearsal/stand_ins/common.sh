# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
#
# What the scripts setup of both stand-ins begin with. They run in a container of Debian 12, in this directory.
export DEBIAN_FRONTEND=noninteractive

get() { apt-get install --yes --quiet --no-install-recommends "$@"; }

apt-get update --quiet

# With a writable /sys they would wait for udev, which a container has not.
for unit in systemd-networkd NetworkManager; do
    mkdir -p "/etc/systemd/system/$unit.service.d"
    printf '[Service]\nBindReadOnlyPaths=/sys\n' >"/etc/systemd/system/$unit.service.d/lab.conf"
done

install -D hand_over_network.py /usr/libexec/stand-in/hand-over-network
cat >/etc/systemd/system/hand-over-network.service <<END
[Unit]
DefaultDependencies=no
Before=sysinit.target NetworkManager.service systemd-networkd.service
[Service]
Type=oneshot
ExecStart=/usr/bin/python3 /usr/libexec/stand-in/hand-over-network
[Install]
WantedBy=sysinit.target
END
systemctl enable hand-over-network
