# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client without which the machine must not go on. A stand-in is asked to reboot, never this machine."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

import pytest
from netns import Cluster, wait_for

if TYPE_CHECKING:
    from pathlib import Path

#: Runs the rest of its arguments where the first one takes the place of ``reboot``. Should that ever fail, the real one
#: could neither ask systemd nor the kernel.
SAFELY = """set -e
mount -t tmpfs none /run
mount --bind "$0" "$(readlink -f /usr/sbin/reboot)"
cmp "$0" /usr/sbin/reboot
exec setpriv --bounding-set -sys_boot "$@"
"""


@pytest.mark.slow  # a client has to run for 30 s before its death counts
@pytest.mark.fault("A client of a `failfast` line dies", "The machine reboots, and its peer takes over")
def test_the_machine_reboots_when_a_vital_client_dies(cluster: Cluster, tmp_path: Path) -> None:
    if not os.path.exists("/usr/sbin/reboot"):
        pytest.skip("no reboot to stand in for")
    reboot = tmp_path / "reboot"
    arguments_file = tmp_path / "arguments_file"
    reboot.write_text(f'#!/bin/sh\necho "$*" > {arguments_file}\n')
    reboot.chmod(0o755)
    cluster.configure()
    with (cluster.n1.config / "ha.cf").open("a") as ha_cf:
        ha_cf.write("failfast root /bin/sleep 31\n")
    cluster.n1.start(within=("unshare", "--mount", "sh", "-c", SAFELY, str(reboot)))
    wait_for(cluster.n1.active, "n1 active", logs=cluster.logs)
    cluster.n1.wait_for_events("client-started")
    wait_for(arguments_file.exists, "asked to reboot", seconds=90, logs=cluster.logs)
    wait_for(lambda: arguments_file.read_text() == "-f\n", "how")
    wait_for(lambda: cluster.n1.events("client-vital"), "the reason is logged", logs=cluster.logs)
