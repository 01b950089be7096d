---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A job template for game days and its schedule, with the collection awx.awx. Project, inventory and credential are
# there already; their names are yours. The execution environment needs ansible-core and this collection, nothing else.
- name: Schedule game days in AWX
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create the job template for game days
      awx.awx.job_template:
        name: Game day of the web pair
        organization: Operations
        project: steadfast
        # a playbook of the project, one line: import_playbook steadfast.ha.gameday
        playbook: gameday.yml
        inventory: web pair
        credentials:
          - web pair
        extra_vars:
          drill_confirm: true
          # The job's container is gone with the job: the host that switches the power must keep running.
          drill_power_host: management1
          # A job's own directory is gone with the job: keep state and report where it is mounted from outside.
          drill_report_dir: /runner/keep/gameday
        # Two game days at the same time could break so many nodes that the quorum is lost.
        allow_simultaneous: false

    - name: Schedule the game day for the first Tuesday of each month
      awx.awx.schedule:
        name: First Tuesday
        organization: Operations
        unified_job_template: Game day of the web pair
        rrule: "DTSTART;TZID=Europe/Berlin:20260106T030000 RRULE:FREQ=MONTHLY;INTERVAL=1;BYDAY=+1TU"
