---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

variables:
  without_fencing: ""
  properties: {no-quorum-policy: stop, site: north}
  fence_devices:
    - {name: dump, agent: fence_kdump, recommended_operations: false, operations: [{action: monitor, interval: 60s}]}
pcs:
  - property set stonith-enabled=true no-quorum-policy=stop site=north --force
  - stonith create dump fence_kdump --force
