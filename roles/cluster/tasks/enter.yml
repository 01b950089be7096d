---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For verb.yml and verify.yml of a system, after their first task.
- name: Run the verb or verify, for all clusters of the play
  ansible.builtin.include_tasks:
    file: ../../cluster/tasks/operation.yml
    # A change must not go on after a refusal, or after a node has failed.
    apply: {tags: [always], ignore_errors: false, ignore_unreachable: false}
  when: __cluster_member is not skipped
