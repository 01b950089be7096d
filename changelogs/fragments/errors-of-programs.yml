---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - What Tomcat, Apache or the test node of Elasticsearch reject is reported with the template and its line.
  - role elasticsearch - your template gets the warning "not checked" on a node that does not run yet.
