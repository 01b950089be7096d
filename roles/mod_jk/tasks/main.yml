---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Tomcats and balancers have one plan, which the role tomcat makes. Its tasks have the tags install, config and verify.
- name: Set up Tomcats and balancers
  ansible.builtin.include_role:
    name: steadfast.ha.tomcat
  tags: [always]
