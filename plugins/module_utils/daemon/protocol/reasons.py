# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every reason the daemon can give, once: code -> sentence. Log, ``hbctl explain`` and reports print these.

Placeholders are facts of the log entry, all strings. :func:`sentence` never fails: a missing fact prints as ``?``.
"""

from __future__ import annotations

from collections.abc import Mapping

CATALOGUE: dict[str, str] = {
    # membership
    "status-own": "our status is now {status}",
    "peer-status": "{peer} is {status} (was {before})",
    "peer-dead": "{peer} has been silent for its dead time ({dead_ms} ms)",
    "peer-never-heard": "{peer} was not heard within initdead",
    "peer-left": "{peer} has released everything and leaves",
    "peer-gone": "{peer}, which had left, is silent",
    "peer-restarted": "{peer} has started anew",
    "peer-returned": "{peer} returns after a partition",
    "peer-speaks": "{peer} speaks the {dialect} dialect",
    "late-heartbeat": "late heartbeat: {peer} was silent for {silence_ms} ms",
    "link-up": "{peer} is heard on {link}",
    "link-dead": "nothing from {peer} on {link} any more",
    "ping-up": "ping node {ping} answers",
    "ping-dead": "ping node {ping} does not answer",
    "carrier-up": "{device} has carrier",
    "carrier-down": "{device} has no carrier",
    "mute": "peers cannot hear this node, so it takes nothing: it has no address but VIPs on the interfaces of the"
    " heartbeat. Add its own address",
    "mute-over": "this node has an address of its own: peers can hear it again",
    "cut-off": "neither a peer nor a ping node answers, so this node may be cut off and takes nothing. Check its"
    " network and the ping nodes of ha.cf. To take the groups all the same: hbctl takeover",
    "files-differ": "{where}: {field} is {ours} here and {theirs} on {peer}; make the files the same on all nodes",
    "nodelist-unanswered": "{peer} does not answer reqnodes; going active without it",
    "dialect": "the {dialect} dialect steers",
    "woke": "this process was not run for {gap_ms} ms: peers get a new dead time",
    "reloaded": "new configuration: {added} groups new, {removed} gone",
    # fencing
    "fencing": "{peer} is silent and may still hold groups: resetting it before anything is taken (try {tries})",
    "fenced": "{peer} was reset ({detail}): what it held can be taken",
    "fencing-failed": "{peer} could not be reset: {detail}. Nothing is taken until it is certain that {peer} is off."
    " Trying again in {seconds} s. If you have seen that it is off: hbctl confirm-off {peer}",
    "fenced-late": "resetting {peer} has ended, but nobody waits for it any more ({detail})",
    "confirmed-off": "the operator has seen that {peer} is off: what it held can be taken",
    "unfenced": "{peer} is silent, and it is not certain that it is off. If you have seen that it is: hbctl confirm-off"
    " {peer}",
    # taking
    "peer-silent": "{group}: taken because {peer}, which held it, fell silent",
    "peer-gave-up": "{group}: taken because {peer}, which held it, let it go",
    "nobody-holds": "{group}: taken because nobody holds it and this node is next",
    "handed": "{group}: taken over from {peer}, which hands it over",
    "adopted": "{group}: its addresses were here already and nobody else holds it: adopted",
    "claimed": "{group}: nobody holds it; claiming it, peers have to see that first",
    "claim-withdrawn": "{group}: claim withdrawn, {peer} goes first",
    "changed": "{group}: its definition changed, starting what is new",
    "interface-back": "{group}: its interface is back; trying again",
    "retry": "{group}: nobody is able to run it; trying again",
    "peer-asked": "{group}: taken because the operator asked for it here",
    # giving and releasing
    "failback": "{group}: back to {peer}, its preferred node",
    "standby": "{group}: to {peer}, because this node was asked to stand by",
    "takeover-asked": "{group}: to {peer}, which was asked to take it",
    "ping-better": "{group}: to {peer}, which reaches more ping nodes ({theirs} against {ours})",
    "carrier-lost": "{group}: to {peer}, because its interface here has no carrier, or reaches no peer",
    "input-dropped": "{group}: released, because the firewall of this node drops heartbeats, and no ping node answers",
    "addresses-removed": "{group}: to {peer}, because another program keeps removing its addresses here",
    "shutdown": "{group}: to {peer}, because this node shuts down",
    "shutdown-alone": "{group}: released, because this node shuts down and no peer can take it",
    "shutdown-unanswered": "{group}: released, because this node shuts down and {peer} did not take it in time",
    "handed-over": "{group}: {peer} has it; released here",
    "conflict-lost": "{group}: held here and by {peer}, whose claim goes first: released here",
    "conflict-won": "{group}: also held by {peer}; our claim goes first, announcing it again",
    "conflict-over": "{group}: {peer} has released it, announcing it again",
    "peer-back": "{group}: {peer} is back and may have announced it meanwhile, announcing it again",
    "deaf-peer": "{group}: {peer} does not hear us and holds it: released here",
    "swept": "{group}: left here by a crash, but {peer} holds it: removed",
    "vanished": "{group}: no longer configured, released",
    "target-gone": "{group}: {peer} is not able to take it any more, kept here",
    "target-silent": "{group}: {peer} did not begin to take it in time, kept here",
    "woke-holding": "{group}: still held after the pause and nobody else has it, announcing it again",
    "back-holding": "{group}: its interface has carrier again and this node still holds it, announcing it again",
    "stop-failed-kept": "{group}: would not stop and nobody else has it, so it is brought up here again",
    "stop-again": "{group}: would not stop, trying once more",
    # what the host reported
    "group-found": "{group}: its addresses are on this machine already",
    "group-up": "{group}: addresses are up",
    "group-started": "{group}: everything runs",
    "group-start-failed": "{group}: would not start: {detail}",
    "group-services-stopped": "{group}: services have stopped",
    "group-stopped": "{group}: everything has stopped",
    "group-stop-failed": "{group}: would not stop: {detail}; it will not be given away",
    "group-address-lost": "{group}: an address is gone: {detail}",
    "report-ignored": "{group}: the host reported {stage} while {state}; nothing to do",
    "group-service-failed": "{group}: a service did not start: {detail}",
    "group-addresses-down": "{group}: addresses are removed, services still stop",
    # services
    "service-down": "{service} does not run on {node}, which holds its group. See the log of the service there",
    "service-paused": "{service} does not run on {node}, and monitoring is paused. To start it: hbctl resume",
    "service-changing": "{service} is starting or stopping on {node}",
    "service-unknown": "it is not known whether {service} runs on {node}: its script or unit is missing there, or its"
    " status call hangs or gives no answer. Run that call by hand there",
    "service-absent": "{service} cannot run on {node}: its script or unit is missing or masked there",
    "service-stray": "{service} runs on {node}, which does not hold its group. Stop it there, and make sure that it"
    " does not start at boot",
    "service-stuck": "{service} does not stop on {node}, so no other node starts it. Stop it by hand there",
    "service-twice": "{service} runs on two nodes: {nodes}. Stop it on the node that does not hold {group}",
    "service-waits": "{service} is not started on {node}, because it may still run on {peer}. See hbctl status there",
    "service-restart": "{group}: {service} does not run: restart number {count}",
    "service-gave-up": "{group}: {detail}. The group is stopped here, so that another node takes it",
    "service-stuck-at-peer": "{group}: {service} does not stop on {peer}, so the group is left to {peer}",
    "service-unwanted": "{service} is stopped: no group on this node needs it",
    "stop-failed-reset": "{service} does not stop: this machine reboots, as on_stop_failure in ha.cf asks for",
    "cleaned-up": "{group}: its failure here is forgotten, as the operator asked",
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
    "peer-unable": "{peer} cannot serve {group}: its interface has no carrier or no link or loses its addresses,"
    " or it is about to reboot",
    "vip-link-dead": "nothing from {peer} on {link} any more, so clients may not reach the holder. Check cables and"
    " switches. With ping nodes in ha.cf, the cluster can tell which node is cut off, and moves the groups",
    "link-silent": "no peer was ever heard on {link}. Check its cable, the firewalls, and ha.cf on all nodes",
    "machine-alive": "{group} is not taken: heartbeat on {peer} is silent, but that machine answers, so its services"
    " may still run. Start heartbeat on {peer}. Or stop the services there, then run here: hbctl confirm-off {peer}",
    "own-address-gone": "{device} on {node} has lost its own address, and with it its routes. Configure it again",
    "machine-serves": "{group}: released, because the machine of {peer} has its addresses and may still serve",
    "heartbeats-dropped": "{group} is not taken: {peer} may serve it, and only the firewall of this node drops its"
    " heartbeats",
    "no-holder": "{group} has no holder yet: the nodes are starting, or are agreeing on one",
    "no-holder-stopping": "{group} has no holder: it is still stopping on {peer}",
    "no-holder-able": "{group} has no holder: it has failed on every active node. It is tried again by itself;"
    " to try at once: hbctl cleanup",
    "no-holder-carrier": "{group} is not taken here: {device} has no carrier, so a silent peer may still hold it."
    " Check the cable. To take it all the same: hbctl takeover",
    "no-holder-cut-off": "{group} is not taken here: this node may be cut off from a peer that still holds it."
    " Check its network. To take it all the same: hbctl takeover",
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
    " address {at}. Remove it there, or choose another address in haresources. To have it here all the same:"
    " hbctl takeover",
    "address-in-use": "{group}: not claimed, because a machine that is not in the cluster now uses its address",
    "address-over": "{group}: {address} on {at} is no longer a problem",
    # the wire
    "wire-lost": "{count} messages of {peer} are missing before {seq}",
    "wire-complete": "nothing of {peer} is missing any more",
    "wire-given-up": "{count} messages of {peer} before {seq} are too many to be asked for",
    "wire-irretrievable": "{peer} has no copy of its message {seq} any more",
    "wire-rexmit-beyond": "{peer} asks for messages {first} to {last}, which were never sent",
    "wire-history-filling": "{count} messages are not acknowledged: a peer does not hear us, or does not answer",
    "wire-uuid-changed": "{peer} has a new uuid",
    "wire-reborn": "{peer} was installed anew or lost its saved state while its clock was behind; it answers this node,"
    " so it is taken in. Check the clock of {peer}",
    # the classic dialect
    "classic-ignored": "{what} means nothing while {phase}",
    "classic-phase": "resources: {phase}; {why}",
    "classic-standby": "hand-over with {peer}: {side}; {why}",
    "classic-standby-ignored": "{peer} says ask_resources {info}, which is not due: {why}",
    "classic-standby-refused": "no hand-over now: {why}",
    "classic-no-answer": "hand-over with {peer}: no answer while {side}",
    "classic-remote-complete": "{peer} has settled its resources",
    "classic-local-complete": "our resources are settled: {holding}",
    "classic-kept": "{group}: {peer} asks for it, but it would not stop here",
    "classic-manner": "auto_failback {manner} takes effect with the next start",
    # operator
    "command": "the operator asks: {verb} {scope}",
    "leaving": "shutting down",
    "left": "everything is released, goodbye",
    "left-unclean": "heartbeat ends, but this would not stop and stays here: {what}. Stop it by hand, or start"
    " heartbeat again",
    # what the daemon and its machine observe
    "started": "heartbeat {version} runs as {node}",
    "stopping": "asked to stop by {by}: groups are handed over first",
    "stopped": "stopped",
    "reload-refused": "the new configuration has errors; the old one stays in force and nothing moves",
    "reload-done": "the new configuration is in force",
    "reload-same": "the files say what is in force already",
    "address-leftover": "{address} was left here by an earlier run of heartbeat and no group needs it here: removed",
    "hook-failed": "{hook}: {detail}",
    "fifo-refused": "a script's message of the type {type} in the FIFO was not carried out: {detail}",
    "scripts-unserved": "{path} cannot be opened ({detail}): scripts that use it fail until heartbeat is restarted",
    "hook-skipped": "{detail}",
    "notify-test": "a test of the notification hooks, asked by user {uid}",
    "link-error": "{medium}: {detail}",
    "ping-error": "{target}: {detail}",
    "announce-error": "announcements on {device} fail: {detail}",
    "state-file": "{detail}",
    "state-new": "no saved state in {directory}: this is a new installation. The clock says {clock} UTC; if that is"
    " wrong, peers take a little longer to take this node in",
    "realtime": "{detail}",
    "watchdog-open": "{device} resets this machine when the daemon does not run for {seconds} s",
    "watchdog-error": "the watchdog device does not take a sign of life: {detail}",
    "watchdog-left": "{groups} would not stop, so the watchdog resets this machine in {seconds} s: a peer can then take"
    " over without harm",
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
    "client-done": "client {command} wants no restart",
    "client-too-fast": "client {command} ends too fast too often; it is not started again",
    "client-vital": "client {command} died ({detail}): this machine reboots, as failfast in ha.cf asks for",
    "reboot-failed": "this machine does not reboot: {detail}",
    "command-by": "{verb} {scope} asked by user {uid} (process {pid})",
    "worker-died": "the worker process died and was replaced; what it was doing counts as failed",
}


class _Lenient(dict[str, str]):
    def __missing__(self, key: str) -> str:
        return "?"


def sentence(code: str, facts: Mapping[str, str]) -> str:
    """The sentence of a reason; an unknown code is printed as it is."""
    return CATALOGUE.get(code, code).format_map(_Lenient(facts))
