---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In place of the shared replan.yml: tasks of the role cluster do not see the defaults of the role mod_jk.
- name: Validate and plan again with the installed packages
  ansible.builtin.include_role:
    name: steadfast.ha.tomcat
    tasks_from: plan
  vars:
    __cluster_is_replanning: true
