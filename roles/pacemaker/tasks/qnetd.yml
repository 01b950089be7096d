---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# An entry point of its own, for a host that is not a member.

- name: Check the version of Ansible
  steadfast.ha.cluster_target:
    patterns: ["{{ inventory_hostname }}"]
    hosts: ["{{ inventory_hostname }}"]
    has_tags: true
  tags: [always]

- name: Gather the missing facts
  ansible.builtin.setup:
    gather_subset: ['!all', '!min', distribution, platform]
  when: "'os_family' not in ansible_facts or 'architecture' not in ansible_facts"
  tags: [always]

- name: Check that qnetd is available, and enable its repository on EL
  steadfast.ha.cluster_packages:
    packages: "{{ dict(pacemaker_qnetd_packages | product(['pacemaker_qnetd_packages'])) }}"
    repositories: "{{ [pacemaker_repository] if pacemaker_repository else __pacemaker_distribution.repositories }}"
    repository_variable: pacemaker_repository
    prepare: true
  register: __pacemaker_qnetd_check
  tags: [install]

- name: Record what the host has now, for an uninstall
  steadfast.ha.cluster_record:
    system: qnetd
    footprint:
      units: ["{{ pacemaker_qnetd_service_name }}"]
      packages: "{{ pacemaker_qnetd_packages }}"
      secrets: ["{{ pacemaker_qnetd_database_dir }}"]
      users: [coroqnetd]
      groups: [coroqnetd]
  when: __pacemaker_qnetd_check.missing | length > 0 and not ansible_check_mode
  tags: [install]

- name: Install qnetd
  ansible.builtin.include_tasks:
    file: ../../cluster/tasks/install_packages.yml
    apply: {tags: [always]}
  vars:
    cluster_packages: "{{ pacemaker_qnetd_packages }}"
  when:
    - __pacemaker_qnetd_check.missing | length > 0
    # In check mode the repository has not been enabled.
    - not (ansible_check_mode and __pacemaker_qnetd_check is changed)
  tags: [install]

# With the rights of the directory's owner: see certificate.yml.
- name: Create the CA of qnetd
  ansible.builtin.shell:
    chdir: /
    cmd: setsid --wait runuser -u "$(stat -Lc %U {{ pacemaker_qnetd_database_dir | normpath | dirname | quote }} || echo root)" -- corosync-qnetd-certutil -i
    creates: "{{ pacemaker_qnetd_database_dir }}/qnetd-cacert.crt"
  register: __pacemaker_new_ca
  tags: [install]

- name: Start qnetd
  ansible.builtin.systemd_service:
    name: "{{ pacemaker_qnetd_service_name }}"
    state: started
    enabled: true
  # In check mode a bare host has no unit yet.
  when: not (ansible_check_mode and __pacemaker_new_ca | default({}) is changed)
  tags: [config]
