---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The serving node is cut off from all other voters, on all links. The client and the power service still reach it. It loses quorum and must
# stop its resources. The others fence it before they start these resources.

- name: Drill a partition
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    # The fault is a partition. Healing must also power the node on, because it has been fenced.
    drill_power_off_command: >-
      {{ lab_driver }} partition {{ node }} {{ (groups.pacemaker + groups.pacemaker_qnetd | default([])) | reject('in', [node]) | join(',') }}
      --lab {{ lab_name }}
    drill_power_on_command: "{{ lab_driver }} heal --lab {{ lab_name }} > /dev/null && {{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"
    drill_series:
      - title: Partition, the serving node alone
        fault: power_off
        target: holder
        # The minority keeps serving until it detects the partition. So wait for the failover.
        settled_command: >-
          crm_mon --one-shot --output-as=xml > /run/steadfast-drill.xml
          && grep -q "<node name=\"$TARGET\" .*online=\"false\".* unclean=\"false\"" /run/steadfast-drill.xml
          && grep -q '<resource id="web-server" .*role="Started"' /run/steadfast-drill.xml
        budgets: "{{ drill_allowed.lost }}"
      - title: Return of the fenced node
        fault: power_on
        target: last
        budgets: "{{ drill_allowed.untouched }}"
