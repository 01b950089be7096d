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
  - >-
    pacemaker - verify fails if no other node would use a fence device for a member. It asks the fencer, so it notices a device that does not know the name
    of a node, or is banned from the others. All devices of one fence level have to answer. Correct ``nodes``, ``ports`` or the ban.
  - >-
    pacemaker - values that a fence agent does not understand are refused: seconds with a unit, ``y``, ``n``, ``t`` or ``f`` for a boolean, and a plug with a
    blank. Write ``10`` for ``10s``, ``true`` or ``false``, and the number or UUID of the plug.
  - >-
    pacemaker - verify fails with ``sbd-disk-lost`` if a node cannot read most disks of SBD. While sbd would reset a node for that, an uninstall refuses, and
    so does a run that stops Pacemaker. Bring the disks back, or see ``docs/systems/pacemaker-sbd.md``.
security_fixes:
  - >-
    pacemaker - a removed member loses the keys for ``fence_xvm`` and Pacemaker Remote, and each copy of the CIB, also in an adopted cluster. It also loses
    ``pacemaker.log`` if the CIB has passwords. Members that an earlier version has removed may still have these. Delete them there, or replace them.
bugfixes:
  - pacemaker - an uninstall could fence a node whose resource did not stop. It now goes on only when fencing is off, and names that resource.
  - pacemaker - with Pacemaker 3.0.2, ``fencing-enabled`` and the other new names in the CIB won over the properties of the role. A run now sets both names.
  - pacemaker - verify failed for sound clusters with SBD and the watchdog alone, with ``fence_sbd`` without ``devices``, and with a slow fence device.
  - pacemaker - verify did not notice a missing standby in a cluster without fencing, or for a clone that ran on one node only.
