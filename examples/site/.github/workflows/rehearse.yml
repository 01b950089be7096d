---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Rehearses each pull request: builds its base on a twin, runs the change while a client watches, and plays the drills.
# Its commands ran on a stand-in for Ubuntu. It has never run on GitHub. See docs/rehearse.md of steadfast.ha.

name: Rehearse

"on": pull_request

permissions:
  contents: read

jobs:
  rehearse:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      # With its history, for FROM.
      - uses: actions/checkout@v4
        with: {path: site, fetch-depth: 0, persist-credentials: false}

      # Set these two variables in the settings of your repository: where you have steadfast.ha, and its tag.
      - uses: actions/checkout@v4
        with:
          repository: ${{ vars.STEADFAST_REPOSITORY }}
          ref: ${{ vars.STEADFAST_VERSION }}
          path: steadfast.ha
          persist-credentials: false

      - uses: actions/setup-python@v5
        with:
          python-version-file: steadfast.ha/.python-version

      # Podman does not guess the registry of a short name.
      - name: Download the image of the machines
        run: docker pull debian:12 && docker save debian:12 | sudo podman load

      # It gets no secret: rehearsal.yml has stand-ins. An encrypted file would need ANSIBLE_VAULT_PASSWORD_FILE.
      - name: Rehearse the change
        env:
          BASE: ${{ github.event.pull_request.base.sha }}
        run: >-
          make -C steadfast.ha rehearse INVENTORY="$PWD/site/inventory" PLAYBOOK="$PWD/site/site.yml" FROM="$BASE" IMAGE=debian:12

      - name: Show the report
        if: ${{ !cancelled() && hashFiles('steadfast.ha/build/rehearsal/report.md') != '' }}
        run: cat steadfast.ha/build/rehearsal/report.md >> "$GITHUB_STEP_SUMMARY"

      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with: {name: rehearsal, path: steadfast.ha/build/rehearsal}
