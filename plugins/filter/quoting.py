# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that write a text so that its program gets it as it is. Each imports its code when it is called."""

from __future__ import annotations

from collections.abc import Callable, Collection


def environment_value(value: object, always: bool = False) -> str:
    """Return a value for an environment file of systemd."""
    from ..module_utils.pipeline.render.quoting import quote_environment_value

    return quote_environment_value(str(value), always=always)


def tomcat_shell_options(value: object, environment: Collection[str] = ()) -> str:
    """Return options of Java for a variable that catalina.sh evaluates."""
    from ..module_utils.systems.tomcat.config.catalina.java_options import escape_options

    return escape_options(str(value), environment)


def redis_cluster_arguments(value: object, directive: str) -> str:
    """Return what follows a directive in redis.conf."""
    from ..module_utils.systems.redis_cluster.config.arguments import format_arguments

    return format_arguments(directive, value)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., object]]:
        """Return each filter by its name."""
        return {
            "environment_value": environment_value,
            "redis_cluster_arguments": redis_cluster_arguments,
            "tomcat_shell_options": tomcat_shell_options,
        }
