---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - elasticsearch - the role prints a plan, and starts a test node before it stops a node. A node that does not come back gets its previous files.
  - elasticsearch - new are ``elasticsearch_plugins``, ``elasticsearch_certificate_names``, ``elasticsearch_transport_address``, and a list in
    ``elasticsearch_data_dir``. Addresses such as ``_site_`` are resolved.
bugfixes:
  - elasticsearch - a yellow cluster no longer blocks every change, such as a single node or an upgrade during which an index is made.
  - elasticsearch - with another ``elasticsearch_data_dir`` the data is moved. No second cluster is formed when the data of the first is missing.
  - elasticsearch - another cluster name takes a full restart that has to be allowed. A second, different heap is refused.
breaking_changes:
  - elasticsearch_verify - waits 10 seconds for a healthy cluster, not 120.
  - elasticsearch - the unit changes, so the first run restarts each node in turn. A configuration that the role did not write needs
    ``elasticsearch_replace_config``. ``elasticsearch_no_log`` is gone; secrets are always hidden, and errors never.
  - elasticsearch - the modules ask the node that they run on, and take no ``nodes``. ``elasticsearch_objects`` replaces ``elasticsearch_object`` and
    ``elasticsearch_user``. The module ``elasticsearch_keystore`` and the filters ``elasticsearch_*`` are gone.
