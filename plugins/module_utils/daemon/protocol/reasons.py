# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The message template for each reason code. The log, ``hbctl explain`` and reports print these messages.

Placeholders are filled with the facts of the log entry, which are strings. A missing fact is printed as ``?``.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

#: A part of the answer to a move that may work a moment later. The role looks for it, so it is a part of the protocol.
NO_TARGET = "no peer is able to take it"

#: For a script that still says "running" after its stop.
CLOUD_ADVICE = "If it moves an address at a provider, make it the cloud_address of the group (docs/daemon/clouds.md)"

CATALOGUE: dict[str, str] = {
    # membership
    "status-own": "our status is now {status}",
    "peer-status": "{peer} is {status} (was {before})",
    "peer-dead": "{peer} has been silent for its dead time ({dead_ms} ms)",
    "peer-never-heard": "{peer} was not heard within initdead",
    "peer-left": "{peer} has released all groups and is shutting down",
    "peer-gone": "{peer} has stopped sending heartbeats after its shutdown",
    "peer-restarted": "{peer} has restarted",
    "peer-returned": "{peer} returns after a partition",
    "peer-speaks": "{peer} uses the {dialect} dialect",
    "late-heartbeat": "late heartbeat: {peer} was silent for {silence_ms} ms",
    "link-up": "{peer} is heard on {link}",
    "link-dead": "heartbeats from {peer} no longer arrive on {link}",
    "ping-up": "ping node {ping} answers",
    "ping-dead": "ping node {ping} does not answer",
    "carrier-up": "{device} has carrier",
    "carrier-down": "{device} has no carrier",
    "mute": "peers cannot hear this node, so it takes no group: its heartbeat interfaces have no address except VIPs."
    " Add its own address",
    "mute-over": "this node has an address of its own: peers can hear it again",
    "cut-off": "neither a peer nor a ping node answers, so this node may be cut off and takes no group. Check its"
    " network and the ping nodes in ha.cf. To take the groups anyway: hbctl takeover",
    "files-differ": "{where}: {field} is {ours} here and {theirs} on {peer}; make the files the same on all nodes",
    "nodelist-unanswered": "{peer} does not answer the request for its node list (reqnodes); this node becomes active"
    " anyway",
    "dialect": "using the {dialect} dialect",
    "woke": "this process was paused for {gap_ms} ms: the dead times of the peers start again",
    "reloaded": "new configuration: {added} groups added, {removed} removed",
    # fencing
    "fencing": "{peer} is silent and may still hold groups: resetting it before anything is taken (try {tries})",
    "fenced": "{peer} was reset ({detail}): its groups can be taken",
    "fencing-failed": "{peer} could not be reset: {detail}. No group is taken until {peer} is confirmed off. Trying"
    " again in {seconds} s. If you have checked that it is off: hbctl confirm-off {peer}",
    "fenced-late": "fencing of {peer} has ended, but is no longer needed ({detail})",
    "confirmed-off": "the operator has confirmed that {peer} is off: its groups can be taken",
    "unfenced": "{peer} is silent, but may still be running. If you have checked that it is off: hbctl confirm-off"
    " {peer}",
    # taking
    "peer-silent": "{group}: taken because {peer}, which held it, fell silent",
    "peer-gave-up": "{group}: taken because {peer} has released it",
    "nobody-holds": "{group}: taken because no node holds it and this node is next",
    "handed": "{group}: taken over from {peer}, which hands it over",
    "adopted": "{group}: adopted, because its addresses were already here and no other node holds it",
    "claimed": "{group}: no node holds it; claiming it and waiting for the peers to acknowledge",
    "claim-withdrawn": "{group}: claim withdrawn, because {peer} has priority",
    "changed": "{group}: its definition changed, starting the new resources",
    "interface-back": "{group}: its interface is back; trying again",
    "retry": "{group}: no other node can run it; trying again here",
    "peer-asked": "{group}: taken because the operator asked for it here",
    # giving and releasing
    "failback": "{group}: back to {peer}, its preferred node",
    "drained": "{group}: to {peer}, because this node is drained",
    "standby": "{group}: to {peer}, because this node was asked to stand by",
    "takeover-asked": "{group}: to {peer}, which was asked to take it",
    "ping-better": "{group}: to {peer}, which reaches more ping nodes ({theirs} against {ours})",
    "carrier-lost": "{group}: to {peer}, because its interface here has no carrier, or reaches no peer",
    "input-dropped": "{group}: released, because the firewall of this node drops heartbeats, and no ping node answers",
    "addresses-removed": "{group}: to {peer}, because another program keeps removing its addresses here",
    "shutdown": "{group}: to {peer}, because this node shuts down",
    "shutdown-alone": "{group}: released, because this node shuts down and no peer can take it",
    "shutdown-unanswered": "{group}: released, because this node shuts down and {peer} did not take it in time",
    "handed-over": "{group}: released here, because {peer} has taken it over",
    "conflict-lost": "{group}: released here, because {peer} also holds it and has priority",
    "conflict-won": "{group}: also held by {peer}; this node has priority, announcing it again",
    "conflict-over": "{group}: {peer} has released it, announcing it again",
    "peer-back": "{group}: {peer} is back and may have announced it meanwhile, announcing it again",
    "deaf-peer": "{group}: released here, because {peer} holds it and does not hear this node",
    "swept": "{group}: removing the resources that a crash left here, because {peer} holds the group",
    "vanished": "{group}: no longer configured, released",
    "target-gone": "{group}: {peer} is not able to take it any more, kept here",
    "target-silent": "{group}: {peer} did not begin to take it in time, kept here",
    "woke-holding": "{group}: still held here after the pause, announcing it again",
    "back-holding": "{group}: its interface has carrier again and this node still holds it, announcing it again",
    "stop-failed-kept": "{group}: failed to stop and no other node holds it, so it is started here again",
    "stop-again": "{group}: failed to stop, trying again",
    # what the host reported
    "group-found": "{group}: its addresses are on this machine already",
    "group-up": "{group}: addresses are up",
    "group-started": "{group}: all resources are running",
    "group-start-failed": "{group}: failed to start: {detail}",
    "group-services-stopped": "{group}: services have stopped",
    "group-stopped": "{group}: all resources have stopped",
    "group-stop-failed": "{group}: failed to stop: {detail}; it stays on this node",
    "group-address-lost": "{group}: an address is gone: {detail}",
    "report-ignored": "{group}: the host reported {stage} while {state}; nothing to do",
    "group-service-failed": "{group}: a service did not start: {detail}",
    "group-addresses-down": "{group}: addresses are removed, services are still stopping",
    # services
    "service-down": "{service} does not run on {node}, which holds its group. See the log of the service there",
    "service-paused": "{service} does not run on {node}, and monitoring is paused. To start it: hbctl resume",
    "service-changing": "{service} is starting or stopping on {node}",
    "service-unknown": "it is not known whether {service} runs on {node}: its script or unit is missing there, or its"
    " status call hangs or gives no answer. Run that call by hand there",
    "service-absent": "{service} cannot run on {node}: its script or unit is missing or masked there, or unsafe",
    "service-stray": "{service} runs on {node}, which does not hold its group. Stop it there, and make sure that it"
    " does not start at boot",
    "service-stuck": "{service} does not stop on {node}, so no other node starts it. Stop it by hand there",
    "service-twice": "{service} runs on two nodes: {nodes}. Stop it on the node that does not hold {group}",
    "service-waits": "{service} is not started on {node}, because it may still run on {peer}. See hbctl status there",
    "service-restart": "{group}: {service} does not run: restart number {count}",
    "service-gave-up": "{group}: {detail}. The group is stopped here, so that another node takes it",
    "service-stuck-at-peer": "{group}: {service} does not stop on {peer}, so the group is left to {peer}",
    "service-unwanted": "{service} is stopped: no group on this node needs it",
    "stop-failed-reset": "{service} does not stop: this machine reboots, because ha.cf sets on_stop_failure reset",
    "cleaned-up": "{group}: the operator has cleared its failure on this node",
    "service-started-again": "{group}: {service} has no status, and was restarted because another node has started it"
    " meanwhile: {detail}",
    # health checks
    "check-passes": "{group}: the health check {check} passes on {node}",
    "check-fails": "{group}: the health check {check} fails on {node}: {detail}",
    "check-never-passed": "{group}: the health check {check} fails on {node}, and has never passed there: {detail}",
    "check-waits": "{group}: the health check {check} has not passed yet on {node}: {detail}",
    "check-fails-at-peer": "{group}: a health check fails on {peer}. See hbctl status there",
    "check-two-primaries": "{group}: a health check that should pass on one node passes on {nodes}",
    "check-classic": "{group}: its health checks cannot move it, because the cluster speaks the protocol of Linux-HA",
    "check-better": "{group}: to {peer}, because a health check fails here, and passes there",
    "check-restart": "{group}: {detail}. Its services are ended and started again",
    # addresses that a provider moves
    "cloud-assigned": "{group}: the provider has assigned its address to {node}",
    "cloud-not-routed": "{group}: the provider may not route its address to {node}: {detail}. The call is repeated",
    # why the status is not 0
    "two-holders": "{group} is on two nodes: {nodes}. If this lasts, see the logs of both",
    "group-failed": "{group} has failed on {node}, and cannot move there. Find the cause in the log of {node}, then"
    " run there: hbctl cleanup",
    "group-stuck": "{group} does not stop on {node}, and cannot move. Stop its services by hand there",
    "group-removed": "{group} is no longer configured, but has not stopped yet",
    "node-not-active": "{node} is {state}, so no group can move there",
    "firewall-drops": "heartbeats of {peer} arrive at this node, but its firewall drops them. Open the UDP port of"
    " the heartbeat here",
    "peer-overdue": "{peer} is silent. If it stays silent for its dead time, it counts as dead",
    "peer-deaf": "{peer} does not hear this node. Check the firewall of {peer}, and the network to it",
    "peer-unable": "{peer} cannot serve {group}: its interface has no carrier, reaches no peer or keeps losing"
    " addresses, or the node is about to reboot. See hbctl status there",
    "vip-link-dead": "heartbeats from {peer} no longer arrive on {link}, so clients may not reach the holder. Check"
    " cables and switches. With ping nodes in ha.cf, the cluster detects which node is cut off, and moves the groups",
    "link-silent": "no peer was ever heard on {link}. Check its cable, the firewalls, and ha.cf on all nodes",
    "machine-alive": "{group} is not taken: heartbeat on {peer} is silent, but that machine answers, so its services"
    " may still run. Start heartbeat on {peer}. Or stop the services there, then run here: hbctl confirm-off {peer}."
    " If {peer} is off, the network answers for it: set network_answers_arp (heartbeat_network_answers_arp)",
    "machine-unlinked": "{group} is not taken: no heartbeat link has carrier, and the machine of {peer} still"
    " answers. Check the cable",
    "own-address-gone": "{device} on {node} has lost its own address, and with it its routes. Configure it again",
    "machine-serves": "{group}: released, because the machine of {peer} has its addresses and may still serve",
    "heartbeats-dropped": "{group} is not taken: {peer} may still serve it. The firewall of this node drops its"
    " heartbeats. Open the UDP port of the heartbeat here",
    "no-holder": "{group} has no holder yet: the nodes are starting, or are agreeing on one",
    "no-holder-stopping": "{group} has no holder: it is still stopping on {peer}",
    "no-holder-drained": "{group} has no holder: {peer} is drained. To let it serve, run there: hbctl undrain",
    "no-holder-able": "{group} has no holder: it has failed on every active node. It is retried automatically;"
    " to try at once: hbctl cleanup",
    "no-holder-carrier": "{group} is not taken here: {device} has no carrier, so a silent peer may still hold it."
    " Check the cable. To take it anyway: hbctl takeover",
    "no-holder-cut-off": "{group} is not taken here: this node may be cut off from a peer that still holds it."
    " Check its network. To take it anyway: hbctl takeover",
    "no-holder-unfenced": "{group} is not taken until {peer} is fenced",
    # addresses that are where they should not be
    "address-by-hand": "{group}: {address} is on this node, but another node holds it. Heartbeat did not add it here."
    " Remove it: ip address del {place}",
    "address-stays": "{group}: heartbeat did not add {address} here, so it will stay when the group moves. Remove it,"
    " heartbeat adds it again at once: ip address del {place}",
    "address-at-peer": "{group}: {address} is also on {at}, where heartbeat did not add it."
    " What to do there: see hbctl status on {at}",
    "address-own": "{group}: {address} is the own address of {at} and cannot move."
    " Choose another address in haresources, on all nodes",
    "address-left": "{group}: {address} is still on {at}, although heartbeat there is silent: clients may reach either"
    " machine. Start heartbeat on {at}, or remove the address there",
    "address-stranger": "{group}: {address} is in use by a machine that is not in the cluster now, with hardware"
    " address {at}. Remove it there, or choose another address in haresources. If the network itself answers, set"
    " network_answers_arp. To take it anyway: hbctl takeover",
    "address-in-use": "{group}: not claimed, because a machine that is not in the cluster now uses its address",
    "address-over": "{group}: {address} on {at} is no longer a problem",
    # the wire
    "wire-lost": "{count} messages of {peer} are missing before {seq}",
    "wire-complete": "all missing messages of {peer} have arrived",
    "wire-given-up": "{count} messages of {peer} before {seq} are lost: too many to request again",
    "wire-irretrievable": "{peer} cannot resend its message {seq}: it no longer has a copy",
    "wire-rexmit-beyond": "{peer} asks for messages {first} to {last}, which were never sent",
    "wire-history-filling": "{count} messages are not acknowledged: a peer does not hear us, or does not answer",
    "wire-uuid-changed": "{peer} has a new uuid",
    "wire-reborn": "{peer} was reinstalled or lost its saved state while its clock was behind. It is accepted,"
    " because it answers this node. Check the clock of {peer}",
    # the classic dialect
    "classic-ignored": "input {what} is ignored in phase {phase}",
    "classic-phase": "resources: {phase}; {why}",
    "classic-standby": "hand-over with {peer}: {side}; {why}",
    "classic-standby-ignored": "ignoring an unexpected hand-over message from {peer} (ask_resources {info}): {why}",
    "classic-standby-refused": "cannot start a hand-over now: {why}",
    "classic-no-answer": "hand-over with {peer}: no answer while {side}",
    "classic-remote-complete": "{peer} has completed its resource transition",
    "classic-local-complete": "this node has completed its resource transition and holds: {holding}",
    "classic-kept": "{group}: {peer} requests it, but it failed to stop here",
    "classic-manner": "auto_failback {manner} takes effect with the next start",
    # operator
    "command": "the operator asks: {verb} {scope}",
    "leaving": "shutting down",
    "left": "all groups are released, exiting",
    "left-unclean": "heartbeat exits, but this failed to stop and stays here: {what}. Stop it by hand, or start"
    " heartbeat again",
    # what the daemon and its machine observe
    "started": "heartbeat {version} runs as {node}",
    "stopping": "asked to stop by {by}: groups are handed over first",
    "stopped": "stopped",
    "reload-refused": "the new configuration has errors; the old one stays in force and nothing moves",
    "reload-done": "the new configuration is in force",
    "reload-same": "the configuration has not changed",
    "address-leftover": "{address} was left here by an earlier run of heartbeat and no group needs it here: removed",
    "hook-failed": "{hook}: {detail}",
    "fifo-refused": "a message of type {type} that a script wrote to the FIFO was rejected: {detail}",
    "scripts-unserved": "{path} cannot be opened ({detail}): scripts that use it fail until heartbeat is restarted",
    "hook-skipped": "{detail}",
    "notify-test": "a test of the notification hooks, asked by user {uid}",
    "link-error": "{medium}: {detail}",
    "ping-error": "{target}: {detail}",
    "announce-error": "announcements on {device} fail: {detail}",
    "state-file": "{detail}",
    "state-newer": "a newer version has written {path}. This node starts without that file, and remembers nothing",
    "state-new": "no saved state in {directory}: this is a new installation. The time is {clock} UTC; if that is"
    " wrong, peers need a little longer to accept this node",
    "realtime": "{detail}",
    "watchdog-open": "{device} resets this machine when the daemon does not run for {seconds} s",
    "watchdog-error": "cannot write to the watchdog device: {detail}",
    "watchdog-left": "{groups} failed to stop, so the watchdog resets this machine in {seconds} s. A peer can then"
    " take over safely",
    "bad-packet": "a datagram on {link} was refused: {detail}",
    "addresses-up": "{group}: addresses are configured and announced",
    "service-runs": "{group}: {service} runs already",
    "service-started": "{group}: {service} was started",
    "service-stopped": "{group}: {service} was stopped",
    "service-missing": "{group}: nothing to stop: {detail}",
    "service-not-lsb": "{group}: {service} does not run, though its stop failed ({detail}): not LSB-compliant",
    "service-stop-retry": "{group}: {service} does not stop ({detail}); trying again in 1 s",
    "client-started": "client {command} was started",
    "client-stopped": "client {command} was stopped",
    "client-ended": "client {command} ended ({detail}) and is started again",
    "client-done": "client {command} exited with the code that disables its restart",
    "client-too-fast": "client {command} keeps exiting right after its start; it is not started again",
    "client-vital": "client {command} died ({detail}): this machine reboots, because ha.cf lists it as failfast",
    "reboot-failed": "cannot reboot this machine: {detail}",
    "command-by": "{verb} {scope} asked by user {uid} (process {pid})",
    "worker-died": "the worker process died and was replaced; its running operations count as failed",
}


class _FactsWithDefault(dict[str, str]):
    def __missing__(self, key: str) -> str:
        return "?"


def format_reason(code: str, facts: Mapping[str, str]) -> str:
    """Return the message for a reason code, filled with ``facts``. An unknown code is returned unchanged."""
    return CATALOGUE.get(code, code).format_map(_FactsWithDefault(facts))


@dataclass(frozen=True)
class Problem:
    """A problem in the status report. ``conflict``: an address or a service is on two machines."""

    code: str
    facts: dict[str, str] = field(default_factory=dict)
    conflict: bool = False

    def describe(self) -> dict[str, str | bool]:
        """Return the entry for the status report. ``group`` and ``node`` are empty if they do not apply."""
        why = format_reason(self.code, self.facts)
        group = self.facts.get("group", "")
        node = self.facts.get("peer") or self.facts.get("node") or self.facts.get("at", "")
        return {"code": self.code, "why": why, "conflict": self.conflict, "group": group, "node": node}
