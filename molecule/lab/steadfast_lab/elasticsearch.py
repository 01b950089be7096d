# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make an archive of the real Elasticsearch from its artefacts on Maven Central, in the layout of the vendor's tarball.

`lab archive elasticsearch` prints ``{"path": …, "checksum": "sha256:…", "version": …}``. The archive lies in the user's
cache; a second call takes a second, until this file or one in `molecule/lab/elasticsearch/` changes.

It is made of the vendor's distribution for integration tests: the server, its start script and tools, and security. It
has no Java and no other modules. The lab changes three things:

* It adds small stand-ins for the modules rest-root and analysis-common, which are not on Maven Central.
* The server accepts 10000 open files instead of 65535. A container cannot have more than its host allows.
* Java starts with options that save processor time.

``lab-plugin.zip`` in the archive is a plugin for this version.
"""

from __future__ import annotations

import contextlib
import gzip
import hashlib
import os
import shutil
import struct
import tarfile
import tempfile
import zipfile
from pathlib import Path

from plugins.plugin_utils.lab.errors import LabError
from plugins.plugin_utils.lab.run import run

from .archive_cache import ensure_cached_archive

LAB_FILES = Path(__file__).resolve().parents[1] / "elasticsearch"
#: major version -> the version that the lab runs
VERSIONS = {"7": "7.17.29", "8": "8.19.21", "9": "9.5.3"}
OPEN_FILES = 10000
#: The plugin of Maven that copies an artefact, in a fixed version.
MAVEN_COPY_GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy"
#: Unlike javac 17, this compiler reads the classes of Elasticsearch 9, which are for Java 21.
_COMPILER = "org.eclipse.jdt:ecj:3.37.0"
_OPEN_FILES_CHECK = "org/elasticsearch/bootstrap/BootstrapChecks$FileDescriptorCheck.class"
#: Nodes of the lab live for minutes. The optimizing compiler and the check of bytecode cost more than they bring.
_QUICK_START = (
    "-XX:TieredStopAtLevel=1",
    "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-BytecodeVerificationRemote",
    "-XX:+UseTransparentHugePages",
)
#: major version -> the first parameters of ActionPlugin.getRestHandlers
_REST_PARAMETERS = {
    "8": (
        "org.elasticsearch.common.settings.Settings",
        "org.elasticsearch.common.io.stream.NamedWriteableRegistry",
        "org.elasticsearch.rest.RestController",
        "org.elasticsearch.common.settings.ClusterSettings",
        "org.elasticsearch.common.settings.IndexScopedSettings",
        "org.elasticsearch.common.settings.SettingsFilter",
        "org.elasticsearch.cluster.metadata.IndexNameExpressionResolver",
    ),
    "9": ("RestHandlersServices",),
}
_LAST_REST_PARAMETERS = (
    "java.util.function.Supplier<org.elasticsearch.cluster.node.DiscoveryNodes>",
    "java.util.function.Predicate<org.elasticsearch.features.NodeFeature>",
)


def _fetch_artifact(artifact: str, directory: Path) -> Path:
    """Download a Maven artefact into a new directory and return its path. Raises LabError."""
    run(["mvn", "-B", "-q", MAVEN_COPY_GOAL, f"-Dartifact={artifact}", f"-DoutputDirectory={directory}"], timeout=600)
    return next(directory.iterdir())


def _compile_plugins(root: Path, version: str) -> Path:
    """Compile the lab's Java files against this server, and return the directory of the classes. Raises LabError."""
    sources = root.parent / "sources"
    classes = root.parent / "classes"
    shutil.copytree(LAB_FILES, sources)
    rest_root = sources / "RestRoot.java"
    if types := _REST_PARAMETERS.get(version.partition(".")[0]):
        parameters = ", ".join(f"{name} unused{index}" for index, name in enumerate((*types, *_LAST_REST_PARAMETERS)))
        rest_root.write_text(rest_root.read_text("utf-8").replace("/* PARAMETERS */", parameters), "utf-8")
    else:
        # In version 7 the server itself answers.
        rest_root.unlink()
    compiler = _fetch_artifact(_COMPILER, root.parent / "compiler")
    libraries = ":".join(map(str, sorted((root / "lib").glob("*.jar"))))
    options = ["-17", "-nowarn", "-proc:none", "-cp", libraries, "-d", str(classes)]
    run(["java", "-XX:TieredStopAtLevel=1", "-jar", str(compiler), *options, str(sources)], timeout=600)
    return classes


def _write_plugin(directory: Path, classes: Path, class_name: str, version: str) -> None:
    """Write the jar and the descriptor of a module or plugin. It gets the name of the directory."""
    directory.mkdir()
    with zipfile.ZipFile(directory / f"{directory.name}.jar", "w") as jar:
        for path in sorted(classes.glob(f"lab/{class_name}*.class")):
            jar.writestr(zipfile.ZipInfo(f"lab/{path.name}"), path.read_bytes())
    (directory / "plugin-descriptor.properties").write_text(
        f"name={directory.name}\ndescription=part of the lab\nversion={version}\nelasticsearch.version={version}\n"
        f"classname=lab.{class_name}\njava.version=17\n",
        "utf-8",
    )


def _add_plugins(root: Path, version: str) -> None:
    """Add the stand-ins for two modules, and lab-plugin.zip."""
    classes = _compile_plugins(root, version)
    plugin = root.parent / "lab-plugin"
    for name, class_name in (("lab-analysis", "Analysis"), ("lab-rest-root", "RestRoot")):
        if (classes / "lab" / f"{class_name}.class").exists():
            _write_plugin(root / "modules" / name, classes, class_name, version)
    _write_plugin(plugin, classes, "Reverse", version)
    with zipfile.ZipFile(root / "lab-plugin.zip", "w") as packed:
        for path in sorted(plugin.iterdir()):
            packed.writestr(zipfile.ZipInfo(path.name), path.read_bytes())


def lower_open_files_check(jar: Path) -> None:
    """Replace the number 65535 in the server's check of open files. Raises LabError unless it is there once."""
    with zipfile.ZipFile(jar) as original:
        entries = {name: original.read(name) for name in original.namelist()}
    # An integer in the constant pool of a class has the tag 3.
    old, new = (struct.pack(">Bi", 3, number) for number in (65535, OPEN_FILES))
    if entries.get(_OPEN_FILES_CHECK, b"").count(old) != 1:
        raise LabError(f"{jar.name} checks the limit of open files in another way; adapt {__file__}")
    entries[_OPEN_FILES_CHECK] = entries[_OPEN_FILES_CHECK].replace(old, new)
    with zipfile.ZipFile(jar, "w") as changed:
        for name, content in entries.items():
            changed.writestr(zipfile.ZipInfo(name), content)


def _speed_up_start(root: Path) -> None:
    """Give the server and the tools the options that save processor time."""
    with open(root / "config" / "jvm.options", "a", encoding="utf-8") as options:
        options.write("\n".join(["", "# For the lab", *_QUICK_START, "-XX:-AlwaysPreTouch", ""]))
    with open(root / "bin" / "elasticsearch-env", "a", encoding="utf-8") as script:
        script.write(f'\n# For the lab\nCLI_JAVA_OPTS="{" ".join(_QUICK_START)} $CLI_JAVA_OPTS"\n')


def _prepare_tree(root: Path, version: str) -> None:
    """Download Elasticsearch, unpack it into `root`, and adapt it to the lab."""
    packed = _fetch_artifact(
        f"org.elasticsearch.distribution.integ-test-zip:elasticsearch:{version}:zip", root.parent / "zip"
    )
    with zipfile.ZipFile(packed) as distribution:
        distribution.extractall(root.parent)
    _add_plugins(root, version)
    lower_open_files_check(root / "lib" / f"elasticsearch-{version}.jar")
    _speed_up_start(root)
    for tool in (root / "bin").iterdir():
        tool.chmod(0o755)


def _reset_owner_and_time(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """Return the tar member with owner root and time 0, so that the archive is reproducible."""
    member.uid = member.gid = 0
    member.uname = member.gname = "root"
    member.mtime = 0
    return member


def _pack_tree(root: Path, archive_path: Path) -> None:
    """Pack the directory `root` into a reproducible tar.gz file. Its jars are compressed already."""
    with contextlib.ExitStack() as open_files:
        raw = open_files.enter_context(open(archive_path, "wb"))
        packed = open_files.enter_context(gzip.GzipFile("", "wb", compresslevel=0, fileobj=raw, mtime=0))
        tree = open_files.enter_context(tarfile.open(fileobj=packed, mode="w"))
        tree.add(root, root.name, filter=_reset_owner_and_time)
    archive_path.chmod(0o644)


def _build_archive(version: str, target: Path) -> None:
    """Build the Elasticsearch archive and move it to `target` atomically."""
    with tempfile.TemporaryDirectory(dir=target.parent) as work:
        root = Path(work, f"elasticsearch-{version}")
        _prepare_tree(root, version)
        archive_path = Path(work, "archive.tar.gz")
        _pack_tree(root, archive_path)
        os.replace(archive_path, target)


def ensure_archive(version: str = "9") -> dict[str, str]:
    """Build the archive if it is missing; return its path, checksum and version. LabError when Maven fails.

    ``version`` is exact, or a key of VERSIONS.
    """
    version = VERSIONS.get(version, version)
    input_files = [Path(__file__), *sorted(LAB_FILES.iterdir())]
    build_id = hashlib.sha256(b"".join(path.read_bytes() for path in input_files)).hexdigest()
    return ensure_cached_archive(
        "elasticsearch-server", version, build_id, lambda target: _build_archive(version, target)
    )
