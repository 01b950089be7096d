---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Judges the steps outside of turns: those that the phase in cluster_watched names. Without it, those of the phase watch.
- name: Watch what the steps have done
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/observe.yml"

- name: Stop at a harm
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "STOPPED: {{ __cluster_judge.msg }} -- No further step has run. Fix the cause and run this again."
  when: __cluster_judge.msg | length > 0
