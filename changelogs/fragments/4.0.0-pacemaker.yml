---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    pacemaker - verify fails with ``no-takeover`` if a ban that was made by hand leaves a resource without a standby, and with ``maintenance-left-on`` for a
    resource that was set to unmanaged by hand. If you want that limit, declare it in ``pacemaker_locations`` or in the ``meta`` of the resource.
  - >-
    pacemaker - verify fails for a resource of ``pacemaker_cib_template`` that an operator has deleted or stopped. Run the role once after the upgrade: it
    records the resources and locations of the template on the nodes. Until then, a ban in the template counts as made by hand.
bugfixes:
  - pacemaker - verify did not notice a missing standby in a cluster without fencing, or for a clone that ran on one node only.
