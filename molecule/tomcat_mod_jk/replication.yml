---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Other replication settings than the defaults.

- name: Replicate asynchronously, as the tutorial does
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    tomcat_send_options: 8

# Lost writes are counted, but have no budget. Such a drill cannot pass, so it has a report of its own.
- name: Kill a Tomcat with asynchronous replication
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}/asynchronous"
    drill_series:
      - {title: Tomcat of the user killed while it replicates asynchronously, fault: process_kill, target: app1}

- name: Use the backup manager and multicast membership
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    tomcat_manager: backup
    tomcat_membership: multicast

- name: Kill a Tomcat with the backup manager
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series:
      - title: Tomcat of the user killed, one backup per session, members found by multicast
        fault: process_kill
        target: app1
        budgets: "{{ drill_allowed.gone }}"

- name: Restore the settings of the workers
  ansible.builtin.import_playbook: steadfast.ha.tomcat
