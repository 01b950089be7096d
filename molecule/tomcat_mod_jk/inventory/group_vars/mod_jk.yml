---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

mod_jk_addresses: ["{{ lab_addresses.cluster }}"]
scenario_sites:
  - name: demo
    mounts: [/demo/*, /local/*]
mod_jk_sites: "{{ scenario_sites }}"
# A request that is under way when its worker hangs waits so long. The drills have no slow page, so a GET may be repeated.
mod_jk_worker_options: {reply_timeout: 10000, recovery_options: 19}
# Workers that were lost are tried again soon, so that the next drill finds all of them.
mod_jk_balancer_options: {recover_time: 2}
mod_jk_maintain_seconds: 2
mod_jk_verify_pages:
  - {path: /demo/test.jsp}
  # the content of the session must be replicated too
  - {path: "/demo/count?n=17", read: /demo/numbers}
