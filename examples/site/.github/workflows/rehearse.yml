---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Rehearses each pull request: builds its base on a twin, runs the change while a client watches, and plays the drills.
# It has never run on GitHub. See docs/rehearse.md of steadfast.ha.

name: Rehearse

"on": pull_request

permissions:
  contents: read

jobs:
  rehearse:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      # With its history, for --from.
      - uses: actions/checkout@v4
        with: {fetch-depth: 0, persist-credentials: false}

      # Set these two variables in the settings of your repository: the git URL of steadfast.ha, and its tag.
      - name: Install Ansible, the collection, and what a twin needs
        env:
          STEADFAST_URL: ${{ vars.STEADFAST_URL }}
          STEADFAST_VERSION: ${{ vars.STEADFAST_VERSION }}
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends bubblewrap debian-archive-keyring mmdebstrap nftables podman runc
          python3 -m venv ~/ansible
          . ~/ansible/bin/activate
          pip install ansible-core
          ansible-galaxy collection install --collections-path collections "git+$STEADFAST_URL,$STEADFAST_VERSION"

      # Podman does not guess the registry of a short name.
      - name: Download the image of the machines
        run: docker pull debian:12 && docker save debian:12 | sudo podman load

      # It gets no secret: rehearsal.yml has stand-ins. An encrypted file would need ANSIBLE_VAULT_PASSWORD_FILE.
      - name: Rehearse the change
        env:
          BASE: ${{ github.event.pull_request.base.sha }}
        run: |
          . ~/ansible/bin/activate
          collections/ansible_collections/steadfast/ha/rehearsal/rehearse \
            --inventory inventory --playbook site.yml --from "$BASE" --image debian:12

      - name: Show the report
        if: ${{ !cancelled() && hashFiles('rehearsal-report/report.md') != '' }}
        run: cat rehearsal-report/report.md >> "$GITHUB_STEP_SUMMARY"

      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with: {name: rehearsal, path: rehearsal-report}
