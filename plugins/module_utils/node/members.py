# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The chores by which members find and admit each other: host name, hosts file, SSH trust, firewall."""

from __future__ import annotations

import json

from ..common.change import brief
from ..common.cluster import Told
from ..common.refusal import Refused
from . import hosts, openings, trust
from .chore import MAY_FAIL, RELOAD, UNSAFE, Change, not_running, original, packages_for, with_block

HOSTNAME, HOSTS = "/etc/hostname", "/etc/hosts"
KEY, HOST_KEY = "/root/.ssh/id_ed25519.pub", "/etc/ssh/ssh_host_ed25519_key.pub"
AUTHORIZED, KNOWN_HOSTS = "/root/.ssh/authorized_keys", "/etc/ssh/ssh_known_hosts"
TOOL, OPENINGS = "/usr/local/lib/steadfast/firewall", "/etc/steadfast/openings.json"
UNIT = "steadfast-firewall.service"
FIREWALL_FILES = (f"/etc/systemd/system/{UNIT}", OPENINGS, TOOL)


def hostname(wanted: Told, state: Told) -> Change:
    """Rename the host. It never gets its earlier name back by itself: a cluster may know it by the new one."""
    if not wanted:
        return Change(f"keep the host name {state['hostname']}, and stop checking it")
    names = {"the host name": state["hostname"], HOSTNAME: state["files"].get(HOSTNAME, "").strip() or "empty"}
    return Change(
        f"set the host name {wanted['name']}",
        [f"{where} is {name}" for where, name in names.items() if name != wanted["name"]][:1],
        commands=[["hostnamectl", "set-hostname", wanted["name"]]],
    )


def hosts_file(wanted: Told, state: Told) -> Change:
    """Let the members find each other without DNS."""
    if not wanted and state["daemons"] and not state["is_unsafe_allowed"]:
        raise Refused(
            f"node_manage_hosts: this run would remove the members from {HOSTS} while {state['daemons'][0]} runs. "
            f"Check that DNS knows them, then set {UNSAFE}"
        )
    text = hosts.with_rows(state["files"].get(HOSTS, ""), wanted.get("rows", ()))
    return Change(f"{'write' if wanted else 'remove'} the names of the members", files={HOSTS: text})


def ssh_trust(wanted: Told, state: Told) -> Change:
    """Let root of each member log in on the others."""
    files, does = state["files"], "allow SSH between the members"
    texts = {one: with_block(original(files.get(one, "")), wanted.get(one, ())) for one in (AUTHORIZED, KNOWN_HOSTS)}
    if not wanted:
        return Change("remove the SSH keys of the members", files=texts)
    if HOST_KEY not in files:
        raise Refused(f"node_manage_ssh_trust: there is no {HOST_KEY}. Install an SSH server first")
    if KEY not in files:
        # No passphrase: programs use the key. It is valid on the members only, and only from this host's addresses.
        make = ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", KEY.removesuffix(".pub")]
        return Change(does, [f"{KEY} is missing"], commands=[["mkdir", "-pm700", "/root/.ssh"], make], is_early=True)
    leaving = sorted(trust.present(files.get(AUTHORIZED, "")).keys() - trust.present(texts[AUTHORIZED]).keys())
    reasons = [f"{one} gets a key" for one in wanted["without_key"]] + [f"{one} has left" for one in leaving]
    return Change(does, reasons, files=texts)


def firewall(wanted: Told, state: Told, is_last: bool = False) -> Change:
    """Open the ports between the members. Former members stay admitted, unless this ``is_last`` in the play."""
    if not wanted and state["daemons"] and not state["is_unsafe_allowed"]:
        raise Refused(
            f"node_manage_firewall: this run would remove the openings while {state['daemons'][0]} runs. "
            f"Set it to true. Or check that your own firewall admits the members, then set {UNSAFE}"
        )
    if not wanted:
        stop = [MAY_FAIL, "systemctl", "disable", "--now", UNIT]
        return Change("remove the firewall openings", first=[stop], files=dict.fromkeys(FIREWALL_FILES, ""))
    earlier = json.loads(state["files"].get(OPENINGS) or "{}")
    known = openings.told_and_known(wanted["sources"], wanted["openings"], earlier)
    try:
        found = openings.resolved(wanted["openings"], known)
    except openings.Unusable as error:
        raise Refused(f"node_firewall_openings: {error}") from None
    found = found if is_last else openings.with_those_who_leave(found, earlier)
    running = " ".join(state["daemons"]).replace("corosync", "pacemaker").replace("redis", "redis_cluster")
    removed = [system for system in wanted["ignored"] if system not in running]
    kept = openings.of_other_plays(earlier, found, wanted["systems"], removed)
    every = [*kept, *({**one, "systems": wanted["owners"].get(one["name"], [])} for one in found)]
    if state["connection"] and (names := openings.shuts_out(every, **state["connection"])):
        raise Refused(
            f"node_firewall_openings: {names[0]} would close port {state['connection']['port']} to "
            f"{state['connection']['source']}, from where Ansible is connected. Add that address to its 'from'"
        )
    names = [one["name"] for one in every]
    gone = [f"{one['name']} is no longer asked for" for one in earlier.get("openings", ()) if one["name"] not in names]
    closed = openings.narrowed(every, earlier)
    content = {
        "hosts": {**(earlier["hosts"] if kept else {}), **known},
        "openings": sorted(every, key=lambda opening: opening["name"]),
    }
    return Change(
        "close the firewall for former members, at the end" if is_last else "set the firewall openings",
        gone + firewall_problems(state),
        clients=f"only listed sources reach {brief(closed)}" if closed else "nothing",
        packages=packages_for(state, "nft", "nftables"),
        files={**wanted["files"], OPENINGS: json.dumps(content, indent=4, sort_keys=True) + "\n"},
        commands=[RELOAD, ["systemctl", "enable", UNIT], ["systemctl", "restart", UNIT]],
    )


def firewall_problems(state: Told) -> list[str]:
    """Return how the kernel's rules differ from the openings of the last run."""
    return [*state["firewall"], *not_running(state, UNIT)] if TOOL in state["files"] else []
