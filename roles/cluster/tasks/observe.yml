---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One round of a watch. A node that stops answering leaves the play, and the others judge that.
- name: Watch the clients and the nodes
  steadfast.ha.cluster_watch:
  register: __cluster_watch
  any_errors_fatal: false

- name: Judge what the step has done
  steadfast.ha.cluster_judge:
  register: __cluster_judge
  run_once: true

- name: Go on watching
  ansible.builtin.include_tasks: ../../cluster/tasks/observe.yml
  when: __cluster_judge.verdict == 'again'
