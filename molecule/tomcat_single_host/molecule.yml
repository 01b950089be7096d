---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/build/lab/${MOLECULE_SCENARIO_NAME}/inventory.yml
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=${STEADFAST_EXTRA:-@vars/extra.yml}
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory
  playbooks:
    prepare: prepare.yml
