---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# What all scenarios share. A scenario is a directory molecule/<name>/ with lab.yml (the topology), converge.yml, tests/,
# tests_after/ and a molecule.yml that may be empty but for `---`. Its lab and inventory carry the scenario's name.
#
# STEADFAST_RELEASE=bookworm|trixie chooses the nodes' Debian release; without it lab.yml does.
# `molecule test` runs the core of a scenario. Its long list is test_long_list.py, which runs each part as a side effect:
# STEADFAST_PART names the playbook.

prerun: false
# Builds and installs the artefact, so that what users get is what is tested.
dependency:
  name: shell
  command: make --directory=${MOLECULE_PROJECT_DIRECTORY} lab
ansible:
  executor:
    backend: ansible-playbook
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/build/lab/${MOLECULE_SCENARIO_NAME}/inventory.yml
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/inventory
        - --extra-vars=${STEADFAST_EXTRA:-lab_has_extra=false}
  env:
    # The built artefact, installed; `make build` puts it there. STEADFAST_COLLECTIONS_PATH names another place.
    ANSIBLE_COLLECTIONS_PATH: ${STEADFAST_COLLECTIONS_PATH:-/nonexistent}:${MOLECULE_PROJECT_DIRECTORY}/build/collections
    # Roles come by their full name, from the artefact, and never from the checkout.
    ANSIBLE_ROLES_PATH: ${MOLECULE_PROJECT_DIRECTORY}/build/no-roles
    ANSIBLE_INJECT_FACT_VARS: "false"
    # For the lab's own plugins.
    PYTHONPATH: ${MOLECULE_PROJECT_DIRECTORY}/molecule/lab:${MOLECULE_PROJECT_DIRECTORY}
    # Which tasks changed what; tests compare a run in check mode with the real one.
    STEADFAST_RUNS: ${MOLECULE_PROJECT_DIRECTORY}/build/molecule/${MOLECULE_SCENARIO_NAME}/runs
  cfg:
    defaults:
      inject_facts_as_vars: false
      host_key_checking: false
      interpreter_python: auto_silent
      # How often the controller looks whether a task has ended; by default a thousand times a second.
      internal_poll_interval: 0.005
      callback_result_format: yaml
      # All that Ansible prints; lab/tests/test_output.py reads it.
      log_path: ${MOLECULE_PROJECT_DIRECTORY}/build/log/output-${MOLECULE_SCENARIO_NAME}.log
      callback_plugins: ${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/callback
      callbacks_enabled: steadfast_runs
      connection_plugins: ${MOLECULE_PROJECT_DIRECTORY}/molecule/lab/connection
    # Differences of files are where a secret is most likely to show.
    diff:
      always: true
    connection:
      pipelining: true
  playbooks:
    create: ../lab/create.yml
    prepare: ../lab/prepare.yml
    destroy: ../lab/destroy.yml
    converge: converge.yml
    side_effect: ${STEADFAST_PART:-side_effect.yml}
scenario:
  # check comes before converge: the first run on bare nodes must work in check mode too. There is no step `idempotence`: each
  # scenario runs its playbook again after the drills, which is harder, and its tests want to see nothing changed.
  # tests/ looks at the cluster, tests_after/ at the results of the side effects. lab/tests/ applies to all.
  test_sequence:
    - dependency
    - destroy
    - create
    - prepare
    - check
    - converge
    - side_effect
    - verify ../lab/tests tests tests_after
    - destroy
  create_sequence: [create, prepare]
  destroy_sequence: [destroy]
verifier:
  name: testinfra
  directory: tests
  env:
    PYTHONPATH: ${MOLECULE_PROJECT_DIRECTORY}/molecule/lab:${MOLECULE_PROJECT_DIRECTORY}
    STEADFAST_LAB: ${MOLECULE_SCENARIO_NAME}
    STEADFAST_PROOF: ${MOLECULE_PROJECT_DIRECTORY}/build/molecule/${MOLECULE_SCENARIO_NAME}
  options:
    p: steadfast_testing
