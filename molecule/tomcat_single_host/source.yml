---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Builds mod_jk from source, as on a distribution without a package.

# The Debian mirror has the upstream archive.
- name: Find the source of mod_jk
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Read the URL of the Debian mirror
      ansible.builtin.command:
        argv: [awk, '/^deb / {print $2; exit}', /etc/apt/sources.list]
      register: scenario_debian
      changed_when: false

- name: Replace the packaged mod_jk with a build from source
  hosts: mod_jk
  environment:
    # For the mirror. Requests to the local Apache do not use the proxy.
    http_proxy: "http://{{ lab_networks.service.router }}:3142"
  vars: &source
    mod_jk_source:
      url: "{{ scenario_debian.stdout }}/pool/main/liba/libapache-mod-jk/libapache-mod-jk_1.2.50.orig.tar.gz"
      checksum: sha256:c669727b432c729a4b9f4fa663991298222fc40bd8101b33350074bf5a444b03
  tasks:
    - name: Build mod_jk
      ansible.builtin.include_role:
        name: steadfast.ha.mod_jk

    - name: Check which module Apache has loaded
      ansible.builtin.shell:
        cmd: >-
          set -o pipefail; grep --only-matching '[^/]*mod_jk[^/]*so$'
          /proc/$(systemctl show --property=MainPID --value apache2.service)/maps | sort --unique
        executable: /bin/bash
      register: scenario_loaded
      changed_when: false
      failed_when: scenario_loaded.stdout != "mod_jk-c669727b432c.so"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify

- name: Run the role again
  hosts: mod_jk
  vars: *source
  roles:
    - role: steadfast.ha.mod_jk

- name: Return to the packaged mod_jk
  hosts: mod_jk
  tasks:
    - name: Run the role without a source
      ansible.builtin.include_role:
        name: steadfast.ha.mod_jk

    - name: Check which module Apache has loaded
      ansible.builtin.shell:
        cmd: >-
          set -o pipefail; grep --only-matching '[^/]*mod_jk[^/]*so$'
          /proc/$(systemctl show --property=MainPID --value apache2.service)/maps | sort --unique
        executable: /bin/bash
      register: scenario_loaded
      changed_when: false
      failed_when: scenario_loaded.stdout != "mod_jk.so"

- name: Verify the cluster again
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify
