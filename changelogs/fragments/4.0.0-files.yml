---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    heartbeat - the daemon no longer reads files in UTF-16, and the plan refuses a node that has one, before any restart. Convert each such file on the node:
    ``text=$(iconv -f UTF-16 -t UTF-8 FILE) && printf '%s\n' "$text" > FILE``. That keeps its mode.
  - >-
    all roles - your own templates have to be in UTF-8. Convert another one with ``iconv -f ISO-8859-1 -t UTF-8``. A BOM is dropped, and CRLF becomes LF. An
    XML file that declares another encoding now declares UTF-8, in which it is written. A file that changes by this causes one reload or restart.
  - all roles - each parser has limits of size, nesting, includes and expansion. ``docs/your-files.md`` lists them.
bugfixes:
  - >-
    adopt - **values that were not in UTF-8 were garbled without a warning**, also passwords. XML is now read in the encoding that it declares, and such a
    value in another file is refused with file and line. Search the directories that adopt has written, and their vaults, for the character U+FFFD.
  - keepalived, tomcat, checkup - files that include each other are refused at once. Reading them could take minutes.
  - tomcat, checkup - an ``Include`` of Apache is also followed if its line is continued, or its path has a blank.
  - node - your lines in ``/etc/hosts`` and similar files keep their line ends. A form feed no longer ends a comment.
  - heartbeat - a password of a fence device that is not in UTF-8 reaches the agent unchanged.
