---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Pacemaker reads its environment only at its start. The resources keep running.
- name: Make a change that restarts Pacemaker
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: environment
    watch_title: Restarts of pacemaker, one node at a time
    steps:
      - {name: Set an environment variable of Pacemaker, with: {pacemaker_environment: {PCMK_trace_tags: steadfast}}}
      - name: Check that Pacemaker has the variable
        at: &nodes [node1, node2, node3]
        shell: grep -qzx PCMK_trace_tags=steadfast "/proc/$(pidof pacemakerd)/environ"
      - {name: Remove the variable}
      - name: Check that the variable is gone
        at: *nodes
        shell: test "$(grep -cz PCMK_trace_tags "/proc/$(pidof pacemakerd)/environ")" = 0
