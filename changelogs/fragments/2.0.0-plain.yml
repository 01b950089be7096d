---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - redis_cluster_info - with the option ``brief``, the report lists only the instances that do not answer.
breaking_changes:
  - When a role stops on all hosts, the last host of the play has the reason in ``ansible_failed_result.msg``. It was the first one.
removed_features:
  - The internal filter ``load_system`` is removed. It only made runs faster.
  - The command ``hbctl simulate`` is removed, and the simulator is no longer installed on the nodes. A drill shows what a fault does to your cluster.
