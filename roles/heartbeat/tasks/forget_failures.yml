---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The new files may have removed the cause. If not, the service fails again.
- name: Clear the failures of groups on this node
  steadfast.ha.heartbeat_step:
    step: hbctl
    config:
      argv: ["{{ heartbeat_python }}", "{{ heartbeat_zipapp_path }}", cleanup]
