# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One try of a check takes no more processor time than with 2.0.0. Needs root and a full clone; -s prints the times."""

from __future__ import annotations

import re
import resource
import shlex
import statistics
import subprocess
import sys
from pathlib import Path

import jinja2
import pytest

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/unit"))

from module_utils.daemon.host.process.root_guard import RootGuard  # noqa: E402
from node_programs import install_agent_library, install_keepalived_programs, read_agent  # noqa: E402

RELEASE = "3cdc66be"
ROUNDS = 9
TRIES = 20
#: between two measurements of the same program
NOISE = 1.05
#: 2.0.0 ran this program without any question. It costs one call of stat now, and one of rm less.
NEWLY_GUARDED = {"keepalived service, root": 1.15}
HEALTH = "./steadfast-run health id=a timeout=9 primary_only=false peers="
AGENT = "OCF_ROOT=$PWD OCF_RESOURCE_INSTANCE=c OCF_RESKEY_seconds=9 OCF_RESKEY_rise=1 OCF_RESKEY_command=/bin/true"
CHECKS = {
    "keepalived health": f"{HEALTH} user=nobody -- /bin/true",
    "keepalived health, root": f"{HEALTH} user=root -- /bin/true",
    "keepalived service": "./steadfast-check a",
    "keepalived service, root": "./steadfast-check a /bin/true",
    "keepalived arp": "./steadfast-arp-check lo 1 1 127.0.0.1 lo",
    "keepalived firewall": "./steadfast-firewall-check 127.0.0.1",
    "pacemaker": f"{AGENT} OCF_RESKEY_user=nobody sh check monitor",
    "pacemaker, root": f"{AGENT} OCF_RESKEY_user=root sh check monitor",
    "heartbeat, root": "sh daemon",
}


def read_released(path: str) -> str:
    return subprocess.check_output(["git", "show", f"{RELEASE}:{path}"], cwd=ROOT, text=True)


def install_release(directory: Path) -> None:
    names = {
        "keepalived": [f"steadfast-{name}" for name in ("run", "check", "arp-check", "firewall-check")],
        "pacemaker": ["check"],
    }
    for role, programs in names.items():
        loader = jinja2.FunctionLoader(lambda name, role=role: read_released(f"roles/{role}/templates/{name}"))
        for name in programs:
            template = jinja2.Environment(loader=loader, trim_blocks=True, keep_trailing_newline=True).get_template(
                f"{name}.j2"
            )
            (directory / name).write_text(template.render(keepalived_runtime_dir="/run"))
            (directory / name).chmod(0o755)
    (script,) = re.findall(
        r'(?s)TRUSTED = r"""(.*?)"""', read_released("plugins/module_utils/daemon/host/process/commands.py")
    )
    (directory / "daemon").write_text(shlex.join(["env", "/bin/sh", "-c", script, "sh", "/bin/true"]))


def install_checkout(directory: Path) -> None:
    install_keepalived_programs(directory)
    install_agent_library(directory)
    (directory / "steadfast-check.conf").write_text("runtime_dir=/run")
    (directory / "check").write_text(read_agent("check"))
    (directory / "daemon").write_text(shlex.join(RootGuard(str(directory)).wrap(["/bin/true"], keeps_output=True)))


def measure_ms(directory: Path, command: str, tries: int) -> float:
    """The tools of the cluster are /bin/true, so that their cost hides nothing."""
    script = f"mount --bind run /run; ip link set lo up; PATH=$PWD:$PATH; for _ in $(seq {tries}); do {command}; done"
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    result = subprocess.run(
        ["unshare", "--net", "--mount", "sh", "-ec", script], cwd=directory, capture_output=True, check=True
    )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    assert not result.stderr
    return 1000 * (after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime) / tries


@pytest.mark.parametrize("name", CHECKS)
def test_a_try_costs_no_more(name: str, tmp_path: Path) -> None:
    times: dict[Path, list[float]] = {tmp_path / "release": [], tmp_path / "checkout": []}
    for directory, install in zip(times, (install_release, install_checkout)):
        (directory / "run").mkdir(parents=True)
        (directory / "run/c").write_text("passing 1 0 0 -\n\n")
        for tool in ("systemctl", "attrd_updater"):
            (directory / tool).symlink_to("/bin/true")
        install(directory)
        measure_ms(directory, CHECKS[name], 2)
    for _round in range(ROUNDS):
        for directory, results in times.items():
            results.append(measure_ms(directory, CHECKS[name], TRIES))
    before, after = map(statistics.median, times.values())
    print(f"\n{name}: {before:.1f} ms with 2.0.0, {after:.1f} ms now")
    assert after <= NEWLY_GUARDED.get(name, NOISE) * before
