---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role elasticsearch - the vendor's packages of 8 and 9 start without security, their keystore is given to the node, and they are held when
    they are brought, too; the pin of a new version comes when it is the node's turn, not before.
  - role elasticsearch - the vendor's archive logs into ``elasticsearch_log_dir`` and starts; it is unpacked beside its place, so that half of
    one never counts as installed.
  - role elasticsearch - versions before 7.7 are told their heap.
  - role elasticsearch - refused before anything is changed - certificates outside ``elasticsearch_config_dir``, nodes with another
    ``elasticsearch_http_tls.ca_file`` than others, another checksum of any node's file, a password that every node refuses.
  - role elasticsearch - a first run in check mode with packages predicts, and a run that was interrupted between a unit and systemd's reading
    it is made good by the next one.
  - elasticsearch_instance - return value ``refused``, what a node says that does not know the user or the password.
