# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verb rotate: the certificates of the nodes, the cluster's own CA, and the password of the role's user."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....pipeline.errors import ValidationError, group_by_message, raise_errors
from ....pipeline.operations.verbs import select_secrets
from ....pipeline.plan import Plan, Row, Step
from ....pipeline.transaction.interface import plan_watch
from ..change.check import is_secured
from ..change.phases import AskNode, Password, Phase, RotateCertificates, Stages
from ..change.secrets import list_copies
from ..change.steps import build_login, describe_certificate
from ..change.watches import PATIENCE_S, plan_write_notes
from ..config.generated import BOOTSTRAP_PASSWORD
from ..config.values import check_can_sign
from ..types import ElasticsearchCluster, ElasticsearchNode
from .plans import find_master

_COMMAND = "steadfast.ha.elasticsearch_rotate"
_CONSENT = "Elasticsearch has only one password for {user}. Its clients fail until they have the new one"
#: The stages of ``certificate.rotate_certificate``. All nodes finish one before the next begins.
_STAGES = {
    "renew": "load a new key and certificate",
    "add_ca": "trust a new CA, too",
    "switch_ca": "load a certificate of the new CA",
    "drop_ca": "stop trusting the former CA",
}


def plan_rotate(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan for the secrets in ``ha_secrets``. Raises ValidationError."""
    plan = _plan_secrets(cluster)
    if not plan.steps:
        return plan
    notes = []
    for step in plan_write_notes(cluster.nodes.values()):
        node = cluster.nodes[step.host]
        login = build_login(node)
        if node.state["has_former_password"]:
            login["password"] = node.params["former_password"]
        notes.append(replace(step, arguments=AskNode(login=login)))
    # The nodes are judged with the new password alone.
    watches = [
        plan_watch(replace(plan.steps[-1], host=host), patience_s=PATIENCE_S, expected={"former_password": ""})
        for host, state in cluster.states.items()
        if state["master"]
    ]
    return replace(plan, steps=[*notes, *plan.steps, *watches])


def _plan_secrets(cluster: ElasticsearchCluster) -> Plan:
    master = find_master(cluster)
    params = cluster.shared_params
    config = cluster.nodes[master].config
    request = cluster.request
    http_certificate = config["settings"].get("xpack.security.http.ssl.certificate")
    is_generated = config["generation"]["has_ca"]
    own_files = list_copies(config) if is_generated else [file["dest"] for file in config["certificates"]]
    has_clients = http_certificate in own_files
    default = "certificates" if has_clients and not request.revoke else "ca"
    names = select_secrets(request, ("certificates", "ca", "password"), [default])
    if not is_secured(config):
        return Plan(outcome="This cluster has no secrets, because it has no security.")
    hosts = [host for host in cluster.states if host not in params["leaving"]]
    if "password" in names:
        if len(names) > 1:
            raise ValidationError("ha_secrets: rotate the password in a run of its own")
        if config["generation"]["has_password"]:
            return _plan_generated_password(cluster, hosts)
        return _plan_password(cluster, master, hosts)
    if is_generated:
        _check_generated(cluster)
        bundle = own_files[0]
    else:
        _check_own_ca(cluster, hosts)
        check_can_sign(params["ca_dir"], must_last=True)
        bundle = f"{params['ca_dir']}/ca.crt"
    stages = ["renew"]
    outcome = f"Each node has a new key. To make the former ones invalid: {_COMMAND} -e ha_secrets=ca"
    if "ca" in names:
        stages, outcome = _choose_ca_stages(cluster, hosts, bundle, has_clients)
    effects = {"switch_ca": f"those without the new {bundle} cannot connect"} if has_clients else {}
    steps: list[Step] = []
    plan_stage = _plan_generated_stage if is_generated else _plan_certificate_stage
    for stage in stages:
        row = Row(", ".join(hosts), _STAGES[stage], "rotation", effects.get(stage, "nothing"))
        steps += (replace(step, is_final=stage == "drop_ca") for step in plan_stage(cluster, hosts, stage, row))
    return Plan(
        steps=steps,
        warnings=[
            f"{host} is absent. When it is back, run steadfast.ha.elasticsearch" for host in params["absent_members"]
        ],
        outcome=outcome,
    )


def _plan_certificate_stage(
    cluster: ElasticsearchCluster, hosts: Sequence[str], stage: str, row: Row
) -> Iterator[Step]:
    """Yield the steps of one stage with the CA on the controller."""
    for host in hosts:
        arguments: RotateCertificates = {**describe_certificate(cluster.nodes[host]), "stages": [stage]}
        yield Step(Phase.ROTATE_CERTIFICATES, host, row.action, row.reason, row.clients, row.node, arguments)


def _plan_generated_stage(cluster: ElasticsearchCluster, hosts: Sequence[str], stage: str, row: Row) -> Iterator[Step]:
    """Yield the steps of one stage with generated secrets. The node that makes them may be one that leaves."""
    source = cluster.nodes[hosts[0]].config["generation"]["source"]
    step = Step(Phase.GENERATE_ANEW, source, row.action, row.reason, row.clients, row.node)
    for host in dict.fromkeys([source, *hosts]):
        yield replace(step, phase=Phase.ROTATE_GENERATED, host=host, arguments=Stages(stages=[stage]))
    yield step
    for host in hosts:
        yield replace(step, phase=Phase.NEW_SECRETS, host=host)


def _set_password(node: ElasticsearchNode) -> Step:
    """Return the step that gives the cluster its new password, and this node's keystore and steadfast-health."""
    action = f"set the password of {node.params['user']}"
    clients = "the former password stops working at once"
    arguments = Password(former=node.params["former_password"])
    return Step(Phase.PASSWORD, node.host, action, "rotation", clients, "cluster", arguments, is_final=True)


def _check_generated(cluster: ElasticsearchCluster) -> None:
    """Raise ValidationError unless the nodes have the secrets that the inventory leaves to them."""
    if not all(node.config["generation"]["revision"] for node in cluster.nodes.values()):
        raise ValidationError("the nodes have no generated secrets yet. Run steadfast.ha.elasticsearch first")


def _check_own_ca(cluster: ElasticsearchCluster, hosts: list[str]) -> None:
    """Raise ValidationError unless the nodes trust the CA that would sign, and only their keys would change."""
    if not cluster.shared_params["ca_dir"]:
        raise ValidationError(
            "the certificates are your own, because elasticsearch_ca_dir is not set. Replace their files on the "
            "nodes: Elasticsearch loads them without a restart. For the password, add -e ha_secrets=password"
        )
    errors: dict[str, list[str]] = {host: [] for host in hosts}
    for host in hosts:
        node = cluster.nodes[host]
        if set(node.values["cas"][:1]).isdisjoint(node.state["trusted_cas"]):
            errors[host].append("does not trust the CA in elasticsearch_ca_dir. Bring back the directory of its CA")
        if node.values["lost_names"]:
            errors[host].append("the inventory has other names for its certificate. Run steadfast.ha.elasticsearch")
    raise_errors(group_by_message(errors))


def _choose_ca_stages(
    cluster: ElasticsearchCluster, hosts: list[str], bundle: str, has_clients: bool
) -> tuple[list[str], str]:
    """Return the stages that replace the CA, and the outcome. Clients need time to get the new one."""
    done = "The nodes use the new CA, and no longer trust the former one."
    if not cluster.request.revoke:
        if not has_clients:
            return ["add_ca", "switch_ca", "drop_ca"], done
        return ["add_ca"], (
            f"{bundle} now has the former and the new CA. Give that file to all "
            f"clients. Then run {_COMMAND} -e ha_secrets=ca -e ha_revoke=yes"
        )
    has_next, is_everywhere = _find_next_ca(cluster, hosts)
    if not has_next:
        if is_everywhere:
            return [], "There is no former CA to revoke."
        return ["drop_ca"], done
    if not is_everywhere:
        raise ValidationError("ha_revoke: not all nodes trust the new CA yet. First run this without ha_revoke")
    return ["switch_ca", "drop_ca"], done


def _find_next_ca(cluster: ElasticsearchCluster, hosts: list[str]) -> tuple[bool, bool]:
    """Return whether a rotation has added a CA, and whether all nodes trust what they should by now."""
    generation = cluster.nodes[hosts[0]].config["generation"]
    if generation["has_ca"]:
        has_next = cluster.nodes[generation["source"]].state["secrets"]["ca_count"] > 1
        return has_next, not any(cluster.nodes[host].validation["needs_secrets"] for host in hosts)
    values = cluster.nodes[hosts[0]].values
    trusted = [cluster.nodes[host].state["trusted_cas"] for host in hosts]
    if values["next_ca"]:
        return True, all(values["next_ca"] in cas for cas in trusted)
    return False, all(cas == values["cas"] for cas in trusted)


def _plan_generated_password(cluster: ElasticsearchCluster, hosts: list[str]) -> Plan:
    _check_generated(cluster)
    user = cluster.shared_params["user"]
    path = cluster.nodes[hosts[0]].state["secrets"]["path"]
    row = Row(", ".join(hosts), f"write a new password into {path} and the keystore", "rotation")
    steps = list(_plan_generated_stage(cluster, hosts, "password", row))
    steps += [_set_password(cluster.nodes[host]) for host in hosts]
    return Plan(
        steps=steps,
        consent=_CONSENT.format(user=user),
        outcome=f"{user} has a new password. To read it, run on a node: sudo grep password {path}",
    )


def _plan_password(cluster: ElasticsearchCluster, master: str, hosts: list[str]) -> Plan:
    user = cluster.shared_params["user"]
    is_pending = cluster.nodes[master].state["has_former_password"]
    steps = []
    for node in (cluster.nodes[host] for host in hosts):
        if is_pending:
            steps.append(_set_password(node))
        if f"keystore: {BOOTSTRAP_PASSWORD}" in node.validation["reasons"]:
            action = f"write {BOOTSTRAP_PASSWORD} into the keystore"
            arguments = Password(former=node.params["former_password"])
            steps.append(Step(Phase.PASSWORD, node.host, action, "rotation", arguments=arguments))
    if not steps:
        return Plan(
            outcome="The cluster has the password of the inventory. To change it, put the new one into "
            "elasticsearch_password, and the present one into elasticsearch_former_password."
        )
    return Plan(
        steps=steps,
        consent=_CONSENT.format(user=user) if is_pending else "",
        outcome=f"{user} has the new password. Remove elasticsearch_former_password from the inventory.",
    )
