---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - On bare nodes, the program is installed and tests its files before the role ``node`` changes the network or the disks, or installs its own tools.
  - role tomcat - the user and the directories are created, and the services are enabled, only after the files have been tested.
  - role elasticsearch - the test node starts before the role ``node`` changes the nodes. A refusal lists what the run has done.
  - role elasticsearch - if one of several nodes does not come up, all hosts stop, also if the caller has a ``rescue``.
