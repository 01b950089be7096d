---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Sets up the hosts of the group "tomcat" with Tomcats that replicate their sessions, and those of the group "mod_jk" with an Apache in
# front of them. Run it again after every change of variables: running Tomcats are drained and changed one at a time.
# A host that is down on purpose: -e '{"tomcat_absent_members": ["app1"]}'.
- name: Tomcats and balancers
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('tomcat') }}{{ ',' if ',' in target | default('') else ':' }}{{ balancers | default('mod_jk') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_subset: ['!all', '!min', distribution, network, platform, selinux]
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ ((tomcat_members if inventory_hostname in tomcat_members else []) + tomcat_balancers) | unique }}"
    - role: steadfast.ha.tomcat
