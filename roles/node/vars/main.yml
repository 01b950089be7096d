---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The result of the step render. Its keys are in plugins/module_utils/systems/node/types.py.
__node_config: "{{ __node_render.config }}"
