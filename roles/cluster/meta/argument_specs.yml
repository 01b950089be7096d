---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Run a system for each cluster of the play
    description:
      - The roles of the systems import the task files of this role. Do not put it into a play.
    options:
      cluster_file:
        type: str
        required: true
        description: The task file of the system that shows the run of one cluster.
  shared:
    short_description: The variables that all systems, verbs and drills share
    options:
      ha_accept:
        type: raw
        description:
          - The names of findings that you accept, as a list or as a text with commas, such as C([single-link]). See C(docs/systems/rules.md).
          - The name of a variable accepts that it looks like a typo, or that its number looks implausible.
      ha_client_ports:
        type: raw
        description: >-
          For heartbeat, keepalived and Pacemaker, a list of what has to answer at the VIPs. An entry is a port, C(ADDRESS:PORT) or a URL.
          Without it, the ports on which the services listen. V([]) asks nothing.
      ha_keep_failed_change:
        type: bool
        description: >-
          V(true) does not take a failed change back. In your own play, the role then warns and the play goes on, so that later roles can
          complete the change. See C(docs/systems/take-back.md).
      ha_metrics_directory:
        type: str
        description: >-
          The directory of node_exporter's textfile collector, such as C(/var/lib/prometheus/node-exporter). Each node then writes its
          health there every minute. See C(docs/systems/monitoring.md).
      ha_no_log:
        type: bool
        description: V(false) shows the results of tasks that may have secrets. Use it only to find a fault.
      ha_system:
        type: str
        description: The system that a drill, a check-up or an adoption works on.
      target:
        type: raw
        description: The inventory group or host pattern that a playbook works on. Without it, all clusters of its system.
      balancers:
        type: raw
        description: With O(target), the inventory group of the balancers of these Tomcats.
      qnetd:
        type: str
        description: The inventory group of the qnetd servers of Pacemaker. Without it, C(pacemaker_qnetd).
  playbooks:
    short_description: The variables that only one playbook reads
    options:
      maintenance:
        type: bool
        description: For C(pacemaker_maintenance). V(false) ends maintenance mode.
      direction:
        type: str
        choices: [forward, back]
        description: For C(heartbeat_migrate). V(back) returns to Linux-HA.
      step:
        type: str
        choices: [convert, switch, back, finish]
        description: For C(heartbeat_to_pacemaker). Without it, V(convert).
      reviewed:
        type: path
        description: For C(heartbeat_to_pacemaker). The file with the converted variables. Without it, C(pacemaker_from_heartbeat.yml) beside the inventory.
  verb:
    short_description: Drain, undrain, move, restart, rotate, back up, restore or uninstall
    description:
      - These are the variables of the playbooks C(SYSTEM_VERB). They are the same for all systems.
      - "In a play of your own, include the role of the system with C(tasks_from: verb)."
    options:
      ha_verb:
        type: str
        required: true
        choices: [drain, undrain, move, restart, rotate, backup, restore, restore_drill, uninstall]
        description: The verb. Each playbook sets it.
      ha_node:
        type: str
        description: A host of the inventory. The node to drain or undrain, the target of a move, or the only node to restart.
      ha_resource:
        type: str
        description: What to move. The page of each system lists the names.
      ha_secrets:
        type: list
        elements: str
        description: The secrets to rotate. The page of each system lists the names. Without it, those that only the nodes share.
      ha_revoke:
        type: bool
        description: The second run of a rotation. Afterwards, clients cannot use the former secret.
      ha_backup:
        type: str
        description: Where the backup is. For Redis, a directory on the controller. For Elasticsearch, C(REPOSITORY) or C(REPOSITORY/SNAPSHOT).
      ha_confirm:
        type: bool
        description: Agree to what the plan asks for. Without it, such a run prints its plan and stops.
      ha_delete_data:
        type: str
        description: Let C(uninstall) delete the data, too. The value is the name of the system, such as C(redis_cluster).
