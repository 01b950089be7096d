# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of Elasticsearch that ask for no login."""

from __future__ import annotations

from ....catalogue.exposure import CLOSE_PORT, Danger, Exposure
from ....catalogue.remedy import ValueAdvice
from ..config.files import has_security
from ..config.schema import to_list
from ..config.settings import get_first_setting, get_http_port, get_transport_port
from ..types import Settings

_ADMIT_CLIENTS = ValueAdvice(
    "Or admit only your clients, with elasticsearch_client_sources and node_manage_firewall: true",
    "node_manage_firewall",
    value=True,
    instead="See whether elasticsearch_client_sources or another opening admits all hosts",
)
_USE_SECURITY = ValueAdvice(
    "Set elasticsearch_security_enabled: true",
    "elasticsearch_security_enabled",
    value=True,
    instead="Run the role. If this stays, check the settings xpack.security.* in elasticsearch.yml",
)
TRANSPORT = Danger(
    "transport-open",
    "Any host can reach the transport port",
    "The transport asks for no certificate: a stranger can join as a node, and read and delete all indices",
    f"{_USE_SECURITY.text}. Or close the port. {CLOSE_PORT.text}. Clients then get in only from "
    "elasticsearch_client_sources",
    "Elasticsearch, Set up basic security",
    [_USE_SECURITY, CLOSE_PORT],
)
NO_LOGIN = Danger(
    "no-login",
    "Any host can use Elasticsearch without a login",
    "A stranger needs no login to read and delete indices, and to change the settings of the cluster",
    f"Allow no anonymous access. {_USE_SECURITY.text}. {_ADMIT_CLIENTS.text}",
    "Elasticsearch, Set up minimal security",
    [_USE_SECURITY, _ADMIT_CLIENTS],
)
DANGERS = (TRANSPORT, NO_LOGIN)


def list_exposures(settings: Settings, version: str) -> list[Exposure]:
    """Return the exposures of one node of Elasticsearch or OpenSearch."""
    if any(name.startswith("plugins.security.ssl.") for name in settings):
        has_certificates = settings.get("plugins.security.disabled") != "true"
        has_login = has_certificates and settings.get("plugins.security.ssl_only") != "true"
    else:
        is_secured = has_security(settings, version)
        has_certificates = is_secured and _requires_certificate(settings, "transport", "required")
        has_login = is_secured and (
            not settings.get("xpack.security.authc.anonymous.roles") or _requires_certificate(settings, "http", "none")
        )
    exposures = []
    if not has_certificates:
        exposures += TRANSPORT.expose(f"tcp/{get_transport_port(settings)}", _list_addresses(settings, "transport"))
    if not has_login:
        exposures += NO_LOGIN.expose(f"tcp/{get_http_port(settings)}", _list_addresses(settings, "http"))
    return exposures


def _requires_certificate(settings: Settings, layer: str, default: str) -> bool:
    prefix = f"xpack.security.{layer}.ssl"
    return (
        settings.get(f"{prefix}.enabled") == "true"
        and settings.get(f"{prefix}.client_authentication", default) == "required"
        and settings.get(f"{prefix}.verification_mode") != "none"
    )


def _list_addresses(settings: Settings, layer: str) -> list[str]:
    """Java takes 0.0.0.0 for both versions of IP."""
    names = (f"{layer}.bind_host", f"{layer}.host", "network.bind_host", "network.host")
    hosts = to_list(get_first_setting(settings, names, "_local_"))
    return ["*" if host in ("0", "0.0.0.0") else host for host in hosts if not host.startswith(("_local", "_lo_"))]  # noqa: S104 - compared, not bound
