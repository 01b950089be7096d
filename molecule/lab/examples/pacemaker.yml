---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The lab's power service, in place of the management boards.
pacemaker_fence_devices:
  - name: power
    agent: fence_steadfast_lab
    nodes: "{{ groups.pacemaker }}"
    parameters: {ip: "{{ lab_networks.service.router }}", token_file: /etc/steadfast-lab.token}
pacemaker_secrets: {}
