#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module mod_jk_session: requests a page several times in one session, and checks which worker answers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: mod_jk_session
short_description: Ask for a page several times in one session, as a browser does
version_added: 0.1.0
description:
  - Keeps the session cookie, and fails when a page is not there, when the session changes, or when it moves between
    workers although it should be sticky.
  - The worker of a session is the part of its cookie after the dot.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  url:
    description: The page. Redirects are not followed, and certificates are not checked.
    type: str
    required: true
  host:
    description: The value of the C(Host) header, for a virtual host.
    type: str
    default: ''
  cookie:
    description: Name of the session cookie.
    type: str
    default: JSESSIONID
  requests:
    description: How often to ask.
    type: int
    default: 4
  begin:
    description: Route at which the session starts. That worker has to answer.
    type: str
    default: ''
  sticky:
    description: Whether the session has to stay at one worker.
    type: bool
    default: true
  required:
    description: Whether the page has to start a session. Otherwise it only has to answer.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: See that sessions stay with their worker
  steadfast.ha.mod_jk_session:
    url: http://127.0.0.1/shop/
"""

RETURN = r"""
sessions:
  description: The session after each request, without the route.
  type: list
  elements: str
  returned: always
  sample: [C8EB1A, C8EB1A]
routes:
  description: The worker that had it after each request.
  type: list
  elements: str
  returned: always
  sample: [web1, web1]
"""


from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.read.sessions import (
    check_sessions,
    request_in_session,
)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "host": {"type": "str", "default": ""},
            "cookie": {"type": "str", "default": "JSESSIONID"},
            "requests": {"type": "int", "default": 4},
            "begin": {"type": "str", "default": ""},
            "sticky": {"type": "bool", "default": True},
            "required": {"type": "bool", "default": True},
        },
        supports_check_mode=True,
    )
    params = module.params
    url = module.params["url"]
    try:
        status, sessions = request_in_session(
            url, params["host"], params["cookie"], params["begin"], params["requests"]
        )
    except OSError as error:
        module.fail_json(msg=f"{url}: {error}", sessions=[], routes=[])
    if status >= 400:
        module.fail_json(msg=f"{url} answers with {status}", sessions=[], routes=[])
    result = {"sessions": [session.name for session in sessions], "routes": [session.route for session in sessions]}
    if params["required"] or any(result["sessions"]):
        problems = check_sessions(sessions, params["sticky"], params["begin"])
        if problems:
            module.fail_json(msg=f"{url}: {'; '.join(problems)}", **result)
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
