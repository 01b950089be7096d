---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Each week runs the next part of the rotation, with a job for each stage.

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
      stages: ${{ steps.part.outputs.stages }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false

      - id: part
        name: Choose the stages of this week
        run: echo "stages=$(python3 collection/tools/tiers.py rotation --hours 8 --part $(($(date +%s) / 604800)) --json)" >> "$GITHUB_OUTPUT"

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
          python-version-file: .python-version

      - name: Run the stage
        run: make stages STAGES="$STAGE" PACKAGES=--lab

      - name: Keep the results and the output
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.stage }}
          path: build/log/
