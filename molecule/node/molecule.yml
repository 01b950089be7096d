---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/build/lab/${MOLECULE_SCENARIO_NAME}/inventory.yml
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=${STEADFAST_EXTRA:-lab_has_extra=false}
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory
  playbooks:
    prepare: prepare.yml
# The prerequisites of the role node. It runs in the rotation. The tests inject the faults.
scenario:
  test_sequence: [destroy, create, prepare, check, converge, idempotence, verify, destroy]
