# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds what must not be in the output of Ansible: a secret that shows, text that is hidden, a deprecation warning."""

from __future__ import annotations

import re
from collections.abc import Collection

from testinfra.host import Host

from plugins.plugin_utils.lab import Lab

#: What Ansible prints in place of the value of a ``no_log`` option, since 2.22 and before. Its banners end in stars.
_PLACEHOLDER = re.compile(r"\$REDACTED\$|VALUE_SPECIFIED_IN_NO_LOG_PARAMETER|(?<![* ])\*{8}|(?<!\*)\*{8}(?=[^*\n])")
#: ansible-core 2.16 gives this one warning for its own task that checks the arguments of any role.
_DEPRECATION = re.compile(r"\[DEPRECATION WARNING\](?!: Using a mapping for `action` is deprecated. Use a string)")
#: Molecule calls ansible-config, which loads each callback of ansible-core. We use neither of these.
_OF_ANSIBLE = re.compile(r"\]: (oneline|tree) has been deprecated")
_PRIVATE_KEY = "PRIVATE KEY-----"
_SHOWN_LINES = 10
#: A command that prints the secrets of a node, and the pattern of each secret in its output.
SECRETS = {
    "cat /etc/ha.d/authkeys": r"^\d+ \w+ (\S+)",
    "cat /etc/keepalived/keepalived.conf": r'auth_pass\s+"?([^"\s]+)',
    "base64 /etc/corosync/authkey": r"^(\S{40})",
    "cat /etc/steadfast-redis/password /etc/steadfast-tomcat/ajp-secret /root/*.password": r"^(\S+)",
    "cat /etc/steadfast-tomcat/replication-key.json": r'"key": "(\w+)"',
}


def find_output_faults(output: str, secrets: Collection[str] = ()) -> list[str]:
    """Return the first lines of each kind of fault, with the kind in front.

    A placeholder is always a fault. Either the hidden text was no secret, or we printed a secret and only
    ``no_log`` has hidden it. Our own masks in diffs and errors have three stars.
    """
    lines = list(dict.fromkeys(output.splitlines()))
    faults = {
        "secret": [line for line in lines if any(secret in line for secret in (*secrets, _PRIVATE_KEY))],
        "hidden text": [line for line in lines if _PLACEHOLDER.search(line)],
        "deprecation": [line for line in lines if _DEPRECATION.search(line) and not _OF_ANSIBLE.search(line)],
    }
    return [f"{kind}: {line.strip()[:400]}" for kind, matches in faults.items() for line in matches[:_SHOWN_LINES]]


def read_secrets(lab: Lab, hosts: dict[str, Host]) -> set[str]:
    """Return the secrets of the machines that are on."""
    return {
        secret
        for name, host in hosts.items()
        if lab.state.nodes[name].power == "on"
        for command, pattern in SECRETS.items()
        for secret in re.findall(pattern, host.run(command).stdout, re.MULTILINE)
    }
