---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Remove the cluster
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Stop the node
      ansible.builtin.systemd_service:
        name: elasticsearch.service
        state: stopped

    - name: Remove its files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/elasticsearch
        - /etc/systemd/system/elasticsearch.service
        - /srv/d1
        - /srv/d2
        - /srv/elasticsearch
        - /usr/share/elasticsearch
        - /var/lib/elasticsearch
        - /var/lib/steadfast-elasticsearch

    - name: Make systemd forget the unit
      ansible.builtin.systemd_service:
        daemon_reload: true

- name: Remove the snapshots of the cluster
  hosts: node1
  gather_facts: false
  tasks:
    - name: Remove their directory
      ansible.builtin.file:
        path: /srv/shared/snapshots
        state: absent
