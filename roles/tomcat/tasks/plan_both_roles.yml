---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For verbs. After include_role, as in maintain, tasks of the role cluster do not see the defaults of the role mod_jk.
- name: Plan with the variables of Tomcats and balancers
  ansible.builtin.include_role:
    name: steadfast.ha.tomcat
    tasks_from: plan
