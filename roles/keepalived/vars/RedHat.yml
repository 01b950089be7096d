---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# RHEL, Rocky and Alma. Sources: SOURCES/keepalived.service of EL 9 at github.com/openela-main/keepalived, and for 10
# the package lists of CentOS Stream 10 (github.com/minimization/content-resolver-input).
# The variable is also that of keepalived's own keepalived.service.in (2.2.8, github.com/acassen/keepalived).
# Not checked: the text of the unit in EL 10. With another variable there, keepalived would start without its options.
__keepalived_options_variable: KEEPALIVED_OPTIONS
