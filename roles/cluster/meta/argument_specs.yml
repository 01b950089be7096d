---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Carry out the plan of a system
    description:
      - The roles of the systems call this role. Do not put it into a play.
      - Runs the task files that the plan names, and stops all hosts when one fails.
    options:
      cluster_system:
        type: str
        required: true
        description: Name of the system. Its role and its modules C(SYSTEM_info) and C(SYSTEM_step) have this name.
      cluster_tasks:
        type: list
        elements: str
        required: true
        description: The task files to run, from the plan.
