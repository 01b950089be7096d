---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs the stages of the rotation that ran longest ago, each in a job of its own. One commit adds all results to the log.

name: Rotation

"on":
  schedule:
    - cron: 17 3 * * 6
  workflow_dispatch:

permissions:
  contents: read

concurrency: rotation

jobs:
  choose:
    runs-on: ubuntu-24.04
    outputs:
      stages: ${{ steps.oldest.outputs.stages }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false

      - id: oldest
        name: Choose the oldest stages
        run: echo "stages=$(python3 collection/tools/tiers.py rotation --hours 8 --json)" >> "$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }}
    needs: choose
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.choose.outputs.stages) }}
    env:
      STAGE: ${{ matrix.stage }}
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrades build the last release.
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/setup-python@v5
        with:
          python-version: "3.14"

      - name: Run the stage
        run: make stages STAGES="$STAGE" PACKAGES=--lab

      - name: Collect the new results
        if: always()
        run: git diff --unified=0 tests/results.jsonl | sed -n 's/^+{/{/p' > build/log/results.jsonl

      - name: Keep the results and the output
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.stage }}
          path: build/log/

  log:
    needs: stage
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
        with:
          ref: ${{ github.ref }}

      - uses: actions/download-artifact@v4
        with:
          path: build/stages

      - name: Add the results to the log
        run: |
          cat build/stages/*/results.jsonl >> tests/results.jsonl
          git -c user.name=rotation -c user.email=rotation@invalid commit --message "tests: results of the rotation" tests/results.jsonl
          git push
