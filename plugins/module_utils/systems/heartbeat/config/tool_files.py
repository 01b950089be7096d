# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scripts that stand at the paths of the C package's tools."""

from __future__ import annotations

import os
import shlex

from ..types import MARK, ToolsConfig

#: The package's own files, under their own names: the C programs log by them.
ORIGINALS = "/usr/lib/heartbeat.distrib"
SHARE = "/usr/share/heartbeat"
LIBEXEC = "/usr/libexec/heartbeat"
CL_STATUS = "/usr/bin/cl_status"
INIT_SCRIPT = "/etc/init.d/heartbeat"
#: The package's files here would fail, or move groups without the daemon.
DIVERTED = (
    CL_STATUS,
    *(f"{SHARE}/hb_{name}" for name in ("standby", "takeover", "addnode", "delnode", "setweight", "setsite", "api.py")),
    *(f"{SHARE}/{name}" for name in ("ResourceManager", "mach_down", "req_resource", "ha_propagate")),
    *(f"{LIBEXEC}/{name}" for name in ("heartbeat", "dopd", "drbd-peer-outdater", "ccm")),
)
#: The package's files here go on working. Ours are written only where there are none.
FILLED_IN = (INIT_SCRIPT, f"{SHARE}/ha_config", f"{LIBEXEC}/apphbd", "/usr/bin/cl_respawn")

_FALLBACK = """# The original is used while the C daemon runs, and when our unit is gone.
c_daemon_runs() {{ read -r pid </run/heartbeat.pid && [ "/proc/$pid/exe" -ef {originals}/heartbeat ]; }} 2>/dev/null
if [ -x {original} ]; then
    if c_daemon_runs || ! grep -qs steadfast.ha.heartbeat {unit}; then
        exec {original} "$@"
    fi
fi
"""
_INIT_SCRIPT = f"""### BEGIN INIT INFO
# Provides:          heartbeat
# Required-Start:    $network $remote_fs
# Required-Stop:     $network $remote_fs
# Default-Start:     2 3 4 5
# Default-Stop:      0 1 6
# Short-Description: Front end of heartbeat.service
### END INIT INFO
# With Debian's functions the output is that of every other init script.
[ -r /lib/lsb/init-functions ] && . /lib/lsb/init-functions
case "$1" in
    start|stop|status|restart|reload|force-reload) exec systemctl --no-pager "$1" heartbeat.service ;;
    standby) exec {SHARE}/hb_standby ;;
esac
echo "Usage: $0 {{start|stop|status|restart|reload|force-reload}}"
exit 1
"""
#: Scripts read this file with ".".
_HA_CONFIG = """HA_VARLIBDIR=/var/lib
HA_APIGROUP=haclient
HA_APIGID=$(getent group haclient | cut -d: -f3)
HA_CCMUSER=hacluster
HA_CCMUID=$(getent passwd hacluster | cut -d: -f3)
HA_RC_DIR={rc_d}
HB_RC_DIR={rc_d}
VERSION=3.0.6
"""


def get_original_path(path: str) -> str:
    """Return where the package's file is kept."""
    return f"{ORIGINALS}/{os.path.basename(path)}"


def format_script(path: str, config: ToolsConfig) -> str:
    """Return the script for this path."""
    program = config["program"]
    config_dir = config["config_dir"]
    name = os.path.basename(path)
    command = [*program, "tool", f"--config-dir={config_dir}", name]
    if name.endswith(".py"):  # it is imported, and the package compiles it
        return f"#!{program[0]}\n# {MARK}\nimport subprocess\n\nraise SystemExit(subprocess.call({command!r}))\n"
    if path == INIT_SCRIPT:
        body = _INIT_SCRIPT
    elif name == "ha_config":
        body = _HA_CONFIG.format(rc_d=shlex.quote(f"{config_dir}/rc.d"))
    else:
        fallback = _FALLBACK.format(originals=ORIGINALS, original=get_original_path(path), unit=config["unit"])
        fallback = fallback if path in DIVERTED else ""
        body = f'{fallback}exec {shlex.join(command)} "$@"\n'
    return f"#!/bin/sh\n# {MARK}\n{body}"
