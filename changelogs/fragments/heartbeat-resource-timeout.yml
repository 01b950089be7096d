---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
minor_changes:
  - heartbeat daemon - ``resource_timeout`` in ``ha.cf`` gives slow services more than 60 s. The start of ``Filesystem`` may take an hour, for fsck.
  - heartbeat daemon - ``crm on`` beside ``haresources``, as tutorials have it, runs with a warning unless the machine has a Pacemaker configuration.
