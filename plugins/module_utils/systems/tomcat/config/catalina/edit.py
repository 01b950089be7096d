# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edits a server.xml that the role did not write. Comments and line numbers stay."""

from __future__ import annotations

import html
import re
from collections.abc import Callable

from .....parsing.xml_text import remove_comments

_CHANNEL = "org.apache.catalina.tribes.group.GroupChannel"
_RECEIVER = "org.apache.catalina.tribes.transport.nio.NioReceiver"


def edit_tags(text: str, name: str, edit: Callable[[str], str]) -> str:
    """Return XML with each start tag of this name edited, except in comments."""
    return re.sub(
        rf"""(?s)<!--.*?(?:-->|\Z)|(<{name}(?=[\s/>])(?:"[^"]*"|'[^']*'|[^>"'])*>)""",
        lambda match: edit(match[1]) if match[1] else match[0],
        text,
    )


def set_attribute(tag: str, name: str, value: str) -> str:
    """Return a start tag with this attribute."""
    attribute = f'{name}="{html.escape(value)}"'
    tag, count = re.subn(rf"""(?<=\s){name}\s*=\s*("[^"]*"|'[^']*')""", lambda _match: attribute, tag)
    return tag if count else re.sub(r"/?>\Z", lambda end: f" {attribute}{end[0]}", tag)


def add_children(tag: str, children: str) -> str:
    """Return a start tag, and these elements as its first children."""
    name = re.findall(r"\w+", tag)[0]
    return f"{tag[:-2]}>{children}</{name}>" if tag.endswith("/>") else tag + children


def set_receiver_port(text: str, port: int) -> str:
    """Return a server.xml whose cluster receives sessions on this port. What is added is Tomcat's default."""
    if not re.search(r"<Channel\b", remove_comments(text)):
        text = edit_tags(text, "Cluster", lambda tag: add_children(tag, f'<Channel className="{_CHANNEL}"/>'))
    if "<Receiver" not in remove_comments(text):
        text = edit_tags(text, "Channel", lambda tag: add_children(tag, f'<Receiver className="{_RECEIVER}"/>'))
    return edit_tags(text, "Receiver", lambda tag: set_attribute(tag, "port", str(port)))
