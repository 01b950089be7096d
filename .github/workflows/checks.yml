---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

name: Checks

"on":
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  checks:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    # Some tests read Debian's packages of Pacemaker and mod_jk.
    container:
      image: debian:12
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        target: [lint, ansible-lint, unit, programs, simulation, plays, plays ANSIBLE=oldest]
    steps:
      - name: Install git, make and Python
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git make python3

      - uses: actions/checkout@v4
        with:
          persist-credentials: false

      - name: Run the check
        run: |
          git config --global safe.directory "$PWD"
          make prerequisites ${{ matrix.target }}
