---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The tests run all steps, including the playbooks. As Ansible tasks, the steps would take ten times as long.
scenario:
  test_sequence: [destroy, create, converge, verify, destroy]
verifier:
  env:
    PYTHONPATH: "${MOLECULE_PROJECT_DIRECTORY}/molecule/lab:${MOLECULE_PROJECT_DIRECTORY}:\
      ${MOLECULE_PROJECT_DIRECTORY}/tests/integration:${MOLECULE_SCENARIO_DIRECTORY}/tests"
