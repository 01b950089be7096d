---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Some checks need the packages that were just installed.
- name: Validate and plan again with the installed packages
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/plan.yml"
  vars:
    __cluster_is_replanning: true
