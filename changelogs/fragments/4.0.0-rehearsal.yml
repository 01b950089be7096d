---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - rehearsal - the installed collection has the command ``rehearsal/rehearse``, which uses your own Ansible. It needs no clone. See ``docs/rehearse.md``.
  - >-
    rehearsal - with ``--from``, ``report.md`` is a short text for a merge request. It has both commits, what clients noticed, the plan, the changed tasks
    and their diffs. The chart shows the whole run. A change that was taken back fails, also if a play rescues it.
  - rehearsal - ``rehearse run PLAYBOOK`` runs any playbook on a kept twin while a client watches. ``shell``, ``list`` and ``remove`` manage kept twins.
  - rehearsal - ``shared`` in ``rehearsal.yml`` gives all machines of a twin one directory.
