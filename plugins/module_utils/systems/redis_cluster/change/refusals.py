# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates: the names under which a step is refused."""

from __future__ import annotations

from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Gate
from ....pipeline.endings import SERVICE_ENDS, SHUTS_OUT_CLIENTS
from ..config.memory import LACKS_MEMORY

DATA_MOVE = Gate(
    "data-move",
    "Slots have to move",
    "Clients are redirected, and the masters have more load while their keys move",
    refusal="new",
)
TARGET_LACKS_MEMORY = Gate(
    LACKS_MEMORY,
    "The keys of a move, a restore or a new replica do not fit",
    "Keys are evicted; or writes are refused, and the run stops half way",
)
MEMBER_REMOVAL = Gate(
    "member-removal",
    "A running member is not declared",
    "Its slots move away, and it is removed from the cluster",
    refusal="new",
)
SECOND_CLUSTER = Gate(
    "second-cluster",
    "All declared instances are new, and other instances of the role run",
    "An empty cluster is formed beside them. They keep running, and the role's firewall no longer closes their ports",
)
REPAIR_LOSES_DATA = Gate(
    "repair-loses-data",
    "A repair is allowed that can lose writes",
    "The repairs lose_data and takeover are made where the plan shows them",
)
RESTART_LOSES_WRITES = Gate(
    "restart-loses-writes",
    "A master without an AOF restarts without a failover",
    "A snapshot is taken first. Writes after it are lost",
)
RESTART_WITHOUT_REPLICA = Gate(
    "restart-without-replica",
    "A master restarts, and no replica can take over",
    "Its slots are not served until it is back",
    is_for_availability=True,
)
RESTART_WITHOUT_ANSWER = Gate(
    "restart-without-answer",
    "An instance that does not answer is restarted",
    "There is no failover, and writes that it has not saved are lost",
)
RESTART_WHILE_UNHEALTHY = Gate(
    "restart-while-unhealthy",
    "Instances restart while the cluster is not healthy",
    "They restart in turn, even if a repair, a failover or the health check between two fails",
)
START_WITHOUT_FILES = Gate(
    "start-without-files", "A stopped instance would not find its files", "It starts without its keys or its identity"
)
LIMIT_TOO_LOW = Gate(
    "limit-too-low",
    "A new limit is below what an instance uses",
    "Keys are evicted, or writes and connections are refused",
)
PASSWORD_LOCKS_OUT = Gate(
    "password-locks-out", "A cluster without a password gets one", "Clients that send none are refused"
)
USER_LOSES_RIGHTS = Gate(
    "user-loses-rights", "A user that is adopted or in use loses a password or a right", "Its clients are refused"
)
SOCKET_REMOVED = Gate(
    "socket-removed", "The Unix socket of an adopted instance is not kept", "Clients that use it are not served"
)
OFFER_BOTH_PORTS = ValueAdvice(
    "To give them time to move, offer both: set redis_cluster_tls_port_offset and redis_cluster_keep_clear_port=true",
    "redis_cluster_keep_clear_port",
    value=True,
    instead="Check that redis_cluster_tls_port_offset keeps the port that they use, or move them first",
)
TLS_LOCKS_OUT = Gate(
    "tls-locks-out",
    "A change of TLS closes a port that clients use",
    "These clients are not served",
    advises=[OFFER_BOTH_PORTS],
)
TLS_PORT_CLOSED = Gate(
    "tls-port-closed",
    "The firewall would close the TLS port that is in use",
    "Unless you keep it open yourself, clients and members are cut off",
    refusal="new",
)
TLS_SWITCH_INCOMPLETE = Gate(
    "tls-switch-incomplete",
    "A change of TLS would leave running members out",
    "They would be cut off",
    refusal="always",
)
DATA_FORMAT_UNREADABLE = Gate(
    "data-format-unreadable",
    "The new server cannot read the data",
    "It could neither start nor copy a master",
    refusal="always",
)
START_WITH_COPIED_ID = Gate(
    "start-with-copied-id",
    "An instance would start with the id of another one",
    "Both would have one identity",
    refusal="always",
)
START_LOSES_KEYS = Gate(
    "start-loses-keys",
    "A start would lose keys, and no repair is allowed",
    "A replica would copy an instance that lacks them",
    refusal="always",
)
TOPOLOGY_REFUSED = Gate(
    "topology-refused", "The declared topology cannot be reached", "The cluster stays as it is", refusal="always"
)
ADOPTION_UNHEALTHY = Gate(
    "adoption-unhealthy",
    "A cluster to adopt is unhealthy, or not as declared",
    "The restarts of the adoption could end the service",
    refusal="always",
)
CHANGE_PENDING = Gate(
    "change-pending",
    "A verb would also apply another change",
    "The run would do more than was asked for",
    refusal="always",
)
NO_SUCCESSOR = Gate(
    "no-successor", "No replica can take over for a verb", "The slots of a master are not served while it is down"
)

GATES = (
    DATA_MOVE,
    TARGET_LACKS_MEMORY,
    MEMBER_REMOVAL,
    SECOND_CLUSTER,
    SERVICE_ENDS,
    REPAIR_LOSES_DATA,
    RESTART_LOSES_WRITES,
    RESTART_WITHOUT_REPLICA,
    RESTART_WITHOUT_ANSWER,
    RESTART_WHILE_UNHEALTHY,
    START_WITHOUT_FILES,
    LIMIT_TOO_LOW,
    PASSWORD_LOCKS_OUT,
    USER_LOSES_RIGHTS,
    SHUTS_OUT_CLIENTS,
    SOCKET_REMOVED,
    TLS_LOCKS_OUT,
    TLS_PORT_CLOSED,
    TLS_SWITCH_INCOMPLETE,
    DATA_FORMAT_UNREADABLE,
    START_WITH_COPIED_ID,
    START_LOSES_KEYS,
    TOPOLOGY_REFUSED,
    ADOPTION_UNHEALTHY,
    CHANGE_PENDING,
    NO_SUCCESSOR,
)
