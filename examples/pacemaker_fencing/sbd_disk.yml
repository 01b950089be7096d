---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A node resets itself when it finds a message on a disk that all nodes share. See docs/systems/pacemaker-sbd.md.
pacemaker_sbd_enabled: true
# It must be blank, and have at least 4 MiB.
pacemaker_sbd_devices: [/dev/disk/by-id/wwn-0x6001405f3c1d2e4a]
# Only if /dev/watchdog is missing: the driver of the machine's watchdog.
node_watchdog_module: iTCO_wdt
