# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action heartbeat_zipapp: pack the daemon on the controller, copy it to the node when the bytes differ."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Mapping

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.pipeline.types import Variables
from ..module_utils.systems.heartbeat.config import zipapp
from ..plugin_utils.runtime.no_log import Result


class ActionModule(ActionBase):
    TRANSFERS_FILES = True
    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: Variables | None = None) -> Result:
        super().run(tmp, task_vars)
        self._task_vars = task_vars
        _validated, arguments = self.validate_argument_spec(
            argument_spec={
                "dest": {"type": "path", "required": True},
                "owner": {"type": "str", "default": "root"},
                "group": {"type": "str", "default": "root"},
                "mode": {"type": "str", "default": "0755"},
            }
        )
        try:
            daemon = zipapp.build_zipapp(zipapp.find_sources())
        except OSError as error:
            raise AnsibleActionFail(str(error)) from error
        before = self._read_checksum(arguments["dest"])
        copied = self._copy(daemon.content, arguments)
        after = daemon.sha256
        version = daemon.version
        copied.pop("diff", None)
        copied.update(version=version, sha256=after, differs=before != after)
        # As in the plan, a new program of ours needs -v.
        if self._task.diff and before != after and (before or Display().verbosity):
            copied["diff"] = {
                "before_header": arguments["dest"],
                "after_header": arguments["dest"],
                "before": f"sha256 {before}\n" if before else "",
                "after": f"sha256 {after}\nversion {version}\n",
            }
        return copied

    def _read_checksum(self, path: str) -> str:
        """Return the SHA-256 of the node's copy, or '' if it has none."""
        result = self._execute_module(
            module_name="ansible.builtin.stat",
            module_args={"path": path, "checksum_algorithm": "sha256", "get_mime": False, "get_attributes": False},
            task_vars=self._task_vars,
        )
        if result.get("failed"):
            raise AnsibleActionFail(f"{path}: {result.get('msg')}")
        return str(result["stat"].get("checksum", ""))

    def _copy(self, content: bytes, arguments: Mapping[str, str]) -> Result:
        """Copy the content with ansible.builtin.copy, for transfer, permissions, check mode, atomic replacement."""
        handle, local = tempfile.mkstemp(prefix="heartbeat-", suffix=".pyz")
        try:
            with os.fdopen(handle, "wb") as file:
                file.write(content)
            task = self._task.copy()
            task.args = {"src": local, **arguments}
            # its diff of a binary file would say nothing
            task.diff = False
            action = self._shared_loader_obj.action_loader.get(
                "ansible.builtin.copy",
                task=task,
                connection=self._connection,
                play_context=self._play_context,
                loader=self._loader,
                templar=self._templar,
                shared_loader_obj=self._shared_loader_obj,
            )
            return dict(action.run(task_vars=self._task_vars))
        finally:
            os.unlink(local)
