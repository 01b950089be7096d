# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Callback: saves the controller from doing the same work in every task and every run. For tests only.

Ansible forks for each task and host, so what a task has imported or compiled is lost when it ends. Here results are
cached in `build/bytecode`, by the checksum of their source. The functions that are wrapped are private to ansible-core.
A version that lacks them only runs slower. What they return to Ansible has the same effect as before.
"""

from __future__ import annotations

import ast
import gc
import hashlib
import marshal
import os
import pickle
import sys
from collections.abc import Callable, Iterable
from pathlib import Path
from types import CodeType
from typing import Any

import jinja2
from ansible.executor import module_common
from ansible.plugins import loader
from ansible.plugins.callback import CallbackBase
from ansible.release import __version__
from ansible.utils.collection_loader import _collection_finder

DOCUMENTATION = r"""
name: steadfast_quick
type: aggregate
short_description: Cache what the controller compiles
description: Caches the imports of modules and the compiled code of collections, and makes forks cheaper.
"""

CACHE = Path(__file__).resolve().parents[3] / "build" / "bytecode" / "controller"
_FILTERS = CACHE.parents[2] / "plugins" / "filter"
_JINJA_FILTERS = (
    "first",
    "float",
    "int",
    "join",
    "last",
    "length",
    "list",
    "lower",
    "replace",
    "sort",
    "string",
    "trim",
)
_parse: Any = getattr(module_common, "_compile_module_ast", lambda _name, source: ast.parse(source))


def load_or_compute(name: str, source: str | bytes, make: Callable[[], bytes]) -> bytes:
    """Return what `make` has returned for this name and source, now or in an earlier process."""
    key = f"{sys.version} {name} ".encode() + (source.encode() if isinstance(source, str) else source)
    path = CACHE / hashlib.sha256(key).hexdigest()
    try:
        return path.read_bytes()
    except FileNotFoundError:
        content = make()
    temporary = path.with_suffix(f".{os.getpid()}")
    temporary.write_bytes(content)
    temporary.replace(path)
    return content


def extract_imports(tree: ast.Module) -> ast.Module:
    """Return a tree with the same imports and nothing else. Nested ones stay nested, which means optional."""
    imports = [node for node in ast.walk(tree) if isinstance(node, (ast.Import, ast.ImportFrom))]
    nested = ast.If(ast.Constant(True), [node for node in imports if node not in tree.body], [])
    return ast.Module([*(node for node in imports if node in tree.body), nested], [])


def _parse_imports_cached(name: str, source: str | bytes) -> ast.Module:
    return pickle.loads(load_or_compute("imports", source, lambda: pickle.dumps(extract_imports(_parse(name, source)))))


def _compile_cached(source: str | bytes, filename: str, **options: Any) -> CodeType:
    return marshal.loads(load_or_compute(filename, source, lambda: marshal.dumps(compile(source, filename, **options))))


def _cache_templates() -> None:
    """Cache what Jinja compiles. Only since 2.19: older versions evaluate constant expressions while they compile."""
    bits = sys.modules.get("ansible._internal._templating._jinja_bits")
    if not hasattr(bits, "_TemplateCompileContext") or not hasattr(bits, "_TEMPLATE_OVERRIDE_FIELD_NAMES"):
        return
    compile_template = bits.AnsibleEnvironment.compile
    # The code depends on which of our filters exist, and on the arguments that they ask for.
    versions = [__version__, jinja2.__version__, [path.read_bytes() for path in sorted(_FILTERS.glob("*.py"))]]
    version = hashlib.sha256(repr(versions).encode()).hexdigest()

    def compile_cached(environment: Any, source: Any, *arguments: Any, **options: Any) -> Any:
        if arguments or options:
            return compile_template(environment, source, *arguments, **options)
        context = bits._TemplateCompileContext.current(optional=True)
        settings = [getattr(environment, name) for name in bits._TEMPLATE_OVERRIDE_FIELD_NAMES]
        name = f"{version} {settings} {context and context.escape_backslashes}"
        return marshal.loads(
            load_or_compute(name, repr(source), lambda: marshal.dumps(compile_template(environment, source)))
        )

    bits.AnsibleEnvironment.compile = compile_cached


def _cache_searches(plugin_loader: Any, names: Iterable[str]) -> None:
    """Search once for these names of Jinja. Ansible goes through all its plugins before each use of them."""
    search = plugin_loader.get
    results = {name: search(name) for name in names}
    plugin_loader.get = lambda name, *rest, **options: (
        results[name] if name in results else search(name, *rest, **options)
    )


class CallbackModule(CallbackBase):
    """Takes effect when it is loaded."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "steadfast_quick"
    CALLBACK_NEEDS_ENABLED = False

    def __init__(self) -> None:
        super().__init__()
        CACHE.mkdir(parents=True, exist_ok=True)
        module_common._compile_module_ast = _parse_imports_cached
        if not hasattr(module_common, "_get_module_metadata"):
            # Before 2.19 the file calls compile() itself, and only to find imports.
            module_common.compile = lambda source, name, _mode, _flags: _parse_imports_cached(name, source)
        _collection_finder.compile = _compile_cached
        _cache_templates()
        # What nearly every task loads: once, before the forks.
        _cache_searches(loader.filter_loader, _JINJA_FILTERS)
        _cache_searches(loader.test_loader, ("eq", "in", "mapping", "none", "string"))
        for name in ("env", "file", "template", "vars"):
            loader.lookup_loader.get(f"ansible.builtin.{name}", class_only=True)
        # Garbage collection in a forked process copies every memory page that it scans.
        gc.freeze()
        gc.set_threshold(200_000)
        self._blocks = sys.getallocatedblocks()

    def v2_playbook_on_play_start(self, play: object) -> None:
        """Free what earlier plays have left. A long playbook would grow to 500 MiB, which makes each fork slow."""
        if sys.getallocatedblocks() > self._blocks + 100_000:
            gc.unfreeze()
            gc.collect()
            gc.freeze()
            self._blocks = sys.getallocatedblocks()
