---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The results of the steps in plan.yml. Their keys are in plugins/module_utils/systems/keepalived/types.py.
__keepalived_config: "{{ __keepalived_render.config }}"
__keepalived_node: "{{ __keepalived_validation.validation }}"

__keepalived_package: >-
  {{ keepalived_packages[0]
     ~ ((__keepalived_state.os_family == 'RedHat') | ternary('-', '=') ~ keepalived_version if keepalived_version | length > 0 else '') }}
