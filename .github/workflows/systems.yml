---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds and breaks each system on each distribution. A job that passes shows its line of the log of results.

name: Systems

"on":
  push:
    branches: [main]
  schedule:
    - cron: 17 3 * * 1
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scenario:
    name: ${{ matrix.scenario }} on ${{ matrix.image }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        scenario: [heartbeat, keepalived, pacemaker, redis_cluster, elasticsearch, tomcat_mod_jk]
        # RHEL is missing because its packages for clusters need a subscription.
        image:
          - debian:12
          - debian:13
          - ubuntu:22.04
          - ubuntu:24.04
          - rockylinux/rockylinux:9
          - rockylinux/rockylinux:10
          - almalinux:9
          - almalinux:10
        # These need a build from source, which the scenarios do not set up. See docs/distributions.md.
        exclude:
          - {scenario: redis_cluster, image: "ubuntu:22.04"}
          - {scenario: tomcat_mod_jk, image: "rockylinux/rockylinux:10"}
          - {scenario: tomcat_mod_jk, image: "almalinux:10"}
    env:
      IMAGE: ${{ matrix.image }}
      SCENARIO: ${{ matrix.scenario }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false

      - uses: actions/setup-python@v5
        with:
          python-version-file: .python-version

      # Podman does not guess the registry of a short name.
      - name: Download the image
        run: docker pull "$IMAGE" && docker save "$IMAGE" | sudo podman load

      - name: Run the scenario
        run: make stages STAGES="core-$SCENARIO" IMAGE="$IMAGE" PACKAGES=--lab

      - name: Show the result
        run: sed 's/^/    /' build/log/results.jsonl >> "$GITHUB_STEP_SUMMARY"

      - name: Keep the output and the reports of drills
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.scenario }}-${{ strategy.job-index }}
          path: |
            build/log/
            build/molecule/

  # The images above have no firewall, network manager, sudo or needrestart. The stand-ins have them.
  stand-in:
    name: ${{ matrix.system }} on the stand-in for ${{ matrix.distribution }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        distribution: [el9, ubuntu]
        system: [heartbeat, keepalived, pacemaker, redis_cluster, tomcat]
    env:
      STAGE: ${{ matrix.distribution }}-${{ matrix.system }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false

      - name: Run the stage
        run: make stages STAGES="$STAGE" PACKAGES=--lab
