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
