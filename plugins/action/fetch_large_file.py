# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action fetch_large_file: fetch a temporary file of root as a stream.

With become, Ansible's own fetch holds the whole file in memory, several times: ansible/ansible#31194.
"""

from __future__ import annotations

import base64
import hashlib
import shlex
from pathlib import Path
from typing import Any, Optional

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase
from ansible.utils.hashing import secure_hash

from ..plugin_utils.runtime.no_log import run_hidden
from ..plugin_utils.runtime.output import print_warning


class ActionModule(ActionBase):
    _supports_check_mode = False

    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> dict[str, object]:
        """Give the file to the account of the connection, which then fetches it. Raises AnsibleError."""
        super().run(tmp, task_vars)
        source = str(self._task.args["src"])
        target = Path(self._task.args["dest"])

        def run_module(name: str, **arguments: object) -> Any:
            result = run_hidden(self, f"ansible.builtin.{name}", {"path": source, **arguments}, task_vars)
            if result.get("failed"):
                raise AnsibleActionFail(f"cannot fetch {source}: {result['msg']}")
            return result

        # While only root can change the file.
        checksum = run_module("stat", checksum_algorithm="sha256", get_mime=False)["stat"].get("checksum")
        login = self._low_level_execute_command(f"test -e {shlex.quote(source)} && id -u", sudoable=False)
        if login["rc"]:
            print_warning(
                f"The login user cannot reach {source}, so the file passes through the memory of the controller. "
                "To avoid that, give root a TMPDIR that this user may enter"
            )
            target.write_bytes(base64.b64decode(run_module("slurp")["content"]))
        else:
            run_module("file", owner=login["stdout"].split()[-1], follow=False)
            self._connection.fetch_file(source, str(target))
        target.chmod(0o600)
        if secure_hash(str(target), hashlib.sha256) != checksum:
            raise AnsibleActionFail(f"{target} differs from {source}. Check the disk of the controller, and run again")
        return {"changed": True, "name": target.name, "sha256": checksum}
