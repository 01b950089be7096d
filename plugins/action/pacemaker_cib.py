# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action pacemaker_cib: checks the option ``configuration`` against the role's argument specs, then runs the module."""

from __future__ import annotations

from typing import Optional, cast

from ansible.plugins.action import ActionBase

from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.refusal import require_acceptance
from ..module_utils.pipeline.rendered_files import mask_secrets
from ..module_utils.pipeline.types import Variables
from ..module_utils.systems.pacemaker.config.cib.near_misses import find_near_misses
from ..module_utils.systems.pacemaker.config.cib.template import describe_xml, parse_template
from ..module_utils.systems.pacemaker.config.cib.types import Configuration
from ..plugin_utils.runtime.no_log import Result, run_hidden
from ..plugin_utils.steps.results import FILES
from ..plugin_utils.variables.acceptance import read_acceptance
from ..plugin_utils.variables.pacemaker import convert_configuration


class ActionModule(ActionBase):
    def run(self, tmp: Optional[str] = None, task_vars: Optional[Variables] = None) -> Result:
        result = dict(super().run(tmp, task_vars))
        try:
            configuration = convert_configuration(self._task.args.get("configuration"))
            template = parse_template(describe_xml(str(self._task.args.get("xml") or "")))
            near_misses = find_near_misses(cast(Configuration, configuration), template)
            require_acceptance(near_misses, read_acceptance(task_vars or {}, self._templar.template))
        except ValidationError as error:
            return {**result, "failed": True, "msg": f"Nothing was changed. {error}"}
        arguments = {**self._task.args, "configuration": configuration}
        result.update(run_hidden(self, "steadfast.ha.pacemaker_cib", arguments, task_vars or {}))
        # The module knows only the argument secrets. The role also knows the parameters that come from Ansible Vault.
        secrets = FILES.get(task_vars or {}).get("secrets", [])
        result.update({key: mask_secrets(result[key], secrets) for key in ("msg", "patch") if key in result})
        if "changes" in result:
            result["changes"] = [mask_secrets(change, secrets) for change in result["changes"]]
        return result
