# shellcheck shell=sh
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# What the agents check and cloud-address share.

# print_parameter NAME DESCRIPTION
print_parameter() {
    echo "<parameter name=\"$1\"><longdesc lang=\"en\">$2.</longdesc>"
    echo "<shortdesc lang=\"en\">$1</shortdesc><content type=\"string\"/></parameter>"
}

# may_root_run APPROVAL COMMAND...: prints the reason if not. See trust/approval.py.
may_root_run() {
    approval=$1
    shift
    # shellcheck source=/dev/null  # the rule writes it
    { [ -s "$approval" ] && . "$approval"; } || /usr/bin/python3 -IS "$OCF_ROOT/lib/steadfast/trust.pyz" "$approval" "$@" 2>&1
}
