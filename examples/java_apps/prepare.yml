---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the hosts
  hosts: tomcat
  become: true
  tasks:
    - name: Create the user of Tomcat
      ansible.builtin.user: {name: tomcat, system: true, create_home: false, shell: /usr/sbin/nologin}
    - name: Create the directory of the shop
      ansible.builtin.file: {path: /srv/shop, state: directory, owner: tomcat, mode: "0750"}
    - name: Write the list of users
      ansible.builtin.copy:
        dest: /etc/tomcat-users.xml
        content: <tomcat-users><user username="ann" password="{{ vault_ann | escape }}" roles="staff"/></tomcat-users>
        group: tomcat
        mode: "0640"
      diff: false
