---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

ansible:
  playbooks:
    prepare: prepare.yml
# It runs in the rotation. The tests run the playbooks.
scenario:
  test_sequence: [destroy, create, prepare, verify, destroy]
