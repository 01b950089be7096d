---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

argument_specs:
  main:
    short_description: Find the clusters on the hosts, and what will hurt on a bad day
    description:
      - Needs no variable, and installs and changes nothing. With C(ha_system), it looks for that system only.
    options:
      checkup_fail_on:
        type: str
        default: never
        choices: [never, high, medium]
        description: The lowest level of a finding that fails the run, unless C(ha_accept) names it.
          With V(high) or V(medium), it also fails if it finds no cluster, if clients are not served, or if that cannot be checked.
          A cluster that only local users run does not count.
      checkup_report_dir:
        type: str
        default: checkup
        description: The directory on the controller for C(report.html) and C(report.json).
  adopt:
    short_description: Write the variables with which the roles would build these clusters
    description:
      - Changes nothing on the hosts. With C(ha_system), it adopts that system only.
    options:
      adopt_dir:
        type: str
        description: The directory on the controller that gets a new directory for each cluster. Without it, that is C(adopted).
