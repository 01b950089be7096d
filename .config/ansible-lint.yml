---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

profile: production
offline: true
strict: true

exclude_paths:
  - .ansible/
  - .venv/
  - build/
  - collection/ansible_collections/
  - changelogs/changelog.yaml
  # It needs the collection awx.awx, which the package ansible does not have.
  - examples/drill_schedule/awx/schedule.yml
  # No YAML in here, and to find that out for a thousand files takes long.
  - docs/
  - plugins/module_utils/
  - tests/integration/
  - tests/vectors/

# A scenario's topology is for the lab driver, not for ansible-playbook.
kinds:
  - yaml: "molecule/*/lab.yml"

# Nothing goes into skip_list: a single exception is waived where it stands, with its reason (# noqa: rule - why).
enable_list:
  - empty-string-compare
  - no-log-password
  - no-same-owner
