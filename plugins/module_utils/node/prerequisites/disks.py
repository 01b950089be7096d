# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisites iSCSI and shared disks: sessions, multipath, persistent names. Nothing here writes to a disk."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ...catalogue.finding import Finding
from ...host.process import MAY_FAIL
from ...pipeline.errors import ValidationError, suggest
from ..blocks import DISABLED, append_block, format_own_file, remove_block
from ..change import Change, Observation, check_running, get_before, get_recorded, list_packages
from ..gates import REMOVES_DISK
from ..layout import INITIATOR, MULTIPATH, MULTIPATHD, NAMES, RULES
from ..state_types import Command
from ..types import DisksWanted, IscsiWanted, Params, State

#: family -> the unit that logs in at boot. Sources: Debian's package; iscsi-initiator-or-client.md at
#: github.com/canonical/ubuntu-server-documentation; the spec files of EL 9 and 10 at
#: github.com/openela-main/iscsi-initiator-utils.
LOGIN = {"Debian": "open-iscsi.service", "RedHat": "iscsi.service"}
_SETTLE = ["udevadm", "settle"]


def get_initiator(state: State) -> str:
    """Return the node's iSCSI name; empty if it has none yet."""
    lines = state["files"].get(INITIATOR, "").splitlines()
    return next((line.partition("=")[2] for line in lines if line.startswith("InitiatorName=")), "")


def plan_iscsi(wanted: IscsiWanted, state: State) -> Change:
    """Log in to the named targets, and to no others: there is no discovery. A session is 'TARGET ADDRESS:PORT'."""
    sessions = wanted.get("sessions", ())
    name = wanted.get("initiator")
    present = state["iscsi"]
    was_there = {
        **{session: session in present["records"] for session in sessions},
        **get_before(state).get("iscsi", {}),
    }
    leaving = [session for session, was in was_there.items() if not was and session not in sessions]
    for wwid, disk in state["disks"].items():
        if disk["is_busy"] and disk["sessions"] and set(disk["sessions"]) <= set(leaving):
            raise ValidationError(
                f"node_iscsi_targets: the disk {wwid} of {disk['sessions'][0]} is in use. Unmount it first"
            )
    risks = [
        REMOVES_DISK.refuse("", f"node_iscsi_targets: this run would log out of {session}", "", subject=session)
        for session in leaving
    ]
    is_renamed = name and name != get_initiator(state)
    if is_renamed and set(present["sessions"]) - set(leaving):
        raise ValidationError(f"node_iscsi_initiator: the node is logged in as {get_initiator(state)}. Log out first")
    commands: list[Command] = [["systemctl", "restart" if is_renamed else "start", "iscsid.service"]]
    commands += [["systemctl", "enable", LOGIN[state["os_family"]]]] if sessions else []
    missing = [session for session in sessions if session not in present["sessions"]]
    for session in sessions:
        commands += [] if session in present["records"] else [_build_iscsiadm_command(session, "--op=new")]
        commands.append(_build_iscsiadm_command(session, "--op=update", "--name=node.startup", "--value=automatic"))
        commands += [_build_iscsiadm_command(session, "--login")] if session in missing else []
    lines = remove_block(state["files"].get(INITIATOR, ""))
    lines = [DISABLED + line if name and line.startswith(("InitiatorName", "GenerateName")) else line for line in lines]
    return Change(
        "log in to iSCSI targets" if sessions else "log out of iSCSI targets",
        [f"no session with {session}" for session in missing],
        packages=list_packages(state, "iscsiadm"),
        risks=risks,
        first=[
            [MAY_FAIL, *_build_iscsiadm_command(session, verb)]
            for session in leaving
            for verb in ("--logout", "--op=delete")
        ],
        files={INITIATOR: append_block(lines, [f"InitiatorName={name}"] if name else [])},
        # a login returns before the disks are there; a rescan does not
        commands=[*commands, *(_build_iscsiadm_command(session, "--rescan") for session in missing), _SETTLE],
        before={session: was_there[session] for session in sessions},
        is_early=bool(missing),
    )


def _build_iscsiadm_command(session: str, *words: str) -> list[str]:
    target, portal = session.split()
    return ["iscsiadm", "--mode=node", f"--targetname={target}", f"--portal={portal}", *words]


def check_shared_disks(params: Params, state: State, own_wwids: Collection[str]) -> list[str]:
    """Return why this cluster cannot take a disk. ``own_wwids``: the disks that a member has taken before."""
    errors = []
    for entry in params["shared_disks"]:
        where = f"node_shared_disks {entry['name']}"
        disk = state["disks"].get(entry["wwid"])
        if not disk:
            if set(params["sessions"]) <= set(state["iscsi"]["sessions"]):
                errors.append(f"{where}: no disk has the WWID {suggest(entry['wwid'], state['disks'])}")
        elif disk["content"] and entry["wwid"] not in own_wwids and not entry["has_our_data"]:
            errors.append(
                f"{where}: the disk holds {disk['content']}, so another cluster may use it. Check the WWID. "
                "If the data belongs to this cluster, set has_our_data: true"
            )
        elif len(disk["paths"]) > 1 and not params["manage_multipath"]:
            errors.append(f"{where}: the disk has {len(disk['paths'])} paths. Set node_manage_multipath=true")
    return errors


def plan_shared_disks(wanted: DisksWanted, state: State) -> Change:
    """Give each disk one name on all members. Multipath gets the named disks only."""
    names = wanted.get("names", {})
    is_multipath = wanted.get("is_multipath")
    risks = list(_find_removals(wanted, state))
    joined = list(names.values()) if is_multipath else []
    # WWID, or multipathd -> whether it was there before us
    was = {wwid: wwid in state["disks"] and state["disks"][wwid]["is_multipath"] for wwid in joined}
    was.update({MULTIPATHD: MULTIPATHD in state["active"]} if joined else {})
    earlier = get_before(state).get("disks", {})
    before = {key: earlier.get(key, value) for key, value in was.items()}
    leaving = [key for key, value in earlier.items() if not value and key not in before]
    match = 'ENV{{DM_UUID}}=="mpath-{}"' if is_multipath else 'ENV{{DEVTYPE}}=="disk", ENV{{ID_SERIAL}}=="{}"'
    rules = [
        f'SUBSYSTEM=="block", {match.format(names[name])}, SYMLINK+="disk/cluster/{name}"' for name in sorted(names)
    ]
    strict = ["defaults {", "    find_multipaths strict", "}"] if joined and not before[MULTIPATHD] else []
    commands: list[Command] = [["udevadm", "control", "--reload"]]
    if joined:
        commands += [["modprobe", "dm-multipath"], *(["multipath", "-a", wwid] for wwid in joined)]
        commands += [["systemctl", "enable", "--now", MULTIPATHD], *([MAY_FAIL, "multipath", wwid] for wwid in joined)]
    commands += [["systemctl", "disable", "--now", MULTIPATHD, "multipathd.socket"]] if MULTIPATHD in leaving else []
    for wwid in sorted({*names.values(), *get_recorded(state).get("disks", {}).get("names", {}).values()}):
        matches = [f"--property-match={text}" for text in (f"ID_SERIAL={wwid}", f"DM_UUID=mpath-{wwid}")]
        commands.append(["udevadm", "trigger", "--subsystem-match=block", *matches])
    maps = [wwid for wwid in leaving if wwid != MULTIPATHD]
    return Change(
        f"name the shared disks {', '.join(names)}" if names else "remove the names of the shared disks",
        [f"{NAMES}/{name} is missing" for name in names if name not in state["disk_names"]]
        + (check_running(state, MULTIPATHD) if joined else []),
        packages=list_packages(state, "multipath") if joined else [],
        first=[[MAY_FAIL, "multipath", flag, wwid] for wwid in maps for flag in ("-w", "-f")],
        files={
            RULES: format_own_file(rules),
            MULTIPATH: append_block(remove_block(state["files"].get(MULTIPATH, "")), strict),
        },
        commands=[*commands, _SETTLE],
        before=before,
        risks=risks,
    )


def _find_removals(wanted: DisksWanted, state: State) -> Iterator[Finding]:
    """Raises ValidationError for a disk that is in use."""
    earlier = get_recorded(state).get("disks", {})
    for name, wwid in earlier.get("names", {}).items():
        if wanted.get("names", {}).get(name) == wwid and wanted["is_multipath"] == earlier["is_multipath"]:
            continue
        if wwid in state["disks"] and state["disks"][wwid]["is_busy"]:
            raise ValidationError(f"node_shared_disks: {NAMES}/{name} is in use. Stop its resource first")
        yield REMOVES_DISK.refuse(
            "", f"node_shared_disks: this run would remove or change {NAMES}/{name}", "", subject=name
        )


def describe_status(wanted: DisksWanted, state: State) -> Observation:
    """Return the paths of each disk, and those that are down."""
    notes = []
    problems = []
    for name, wwid in wanted["names"].items():
        paths = state["disks"][wwid]["paths"] if wwid in state["disks"] else {}
        notes.append(f"disk {name} by {', '.join(paths) or 'no path'}")
        problems += [
            f"path {path} of the disk {name} is {word}. Check the connection to the storage"
            for path, word in paths.items()
            if word not in ("running", "live")
        ]
    return Observation(notes, problems)
