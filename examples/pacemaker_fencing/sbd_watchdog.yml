---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A node that hangs or has lost the quorum is reset by its watchdog. For three nodes or more, or two with a quorum device.
# See docs/systems/pacemaker-sbd.md.
pacemaker_sbd_enabled: true
# The others take over after twice this time. With a quorum device, it has to be above 30.
pacemaker_sbd_options: {SBD_WATCHDOG_TIMEOUT: 5}
