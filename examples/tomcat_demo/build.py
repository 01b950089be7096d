#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the demo application from its sources, with the compiler that Tomcat has for its JSPs, or javac.

build.py DIRECTORY --servlet-api /usr/share/java/tomcat10-servlet-api.jar

The build is reproducible. It writes four archives: two versions of the application, ``local.war`` without
<distributable/> (its sessions are not replicated), and ``broken.war``, which Tomcat cannot start.
"""

from __future__ import annotations

import argparse
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
#: The oldest Java that a supported Tomcat runs on.
JAVA = "11"
#: The compiler's own archives, by their names in Debian's releases.
ECJ = ("eclipse-jdt-core.jar", "eclipse-jdt-core-compiler-batch.jar", "ecj.jar")


def find_compiler() -> list[str]:
    """Return the command of a Java compiler. Raises SystemExit when there is none."""
    jars = sorted(str(path) for pattern in ECJ for path in Path("/usr/share/java").glob(pattern))
    if jars and shutil.which("java"):
        return ["java", "-classpath", ":".join(jars), "org.eclipse.jdt.internal.compiler.batch.Main"]
    javac = shutil.which("javac")
    if javac:
        return [javac]
    raise SystemExit("build.py: there is no Java compiler here; install default-jdk-headless or libtomcat10-java")


def compile_classes(servlet_api: Path, work_dir: Path) -> dict[str, bytes]:
    """Compile the sources in ``work_dir``. Return path in the archive -> content. Raises SystemExit."""
    # what is jakarta today was javax until Tomcat 9
    with zipfile.ZipFile(servlet_api) as jar:
        package = "jakarta" if "jakarta/servlet/Servlet.class" in jar.namelist() else "javax"
    sources = []
    for path in sorted((HERE / "src").rglob("*.java")):
        copy = work_dir / "src" / path.relative_to(HERE / "src")
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_text(path.read_text(encoding="utf-8").replace("jakarta.", f"{package}."), encoding="utf-8")
        sources.append(str(copy))
    output_path = work_dir / "classes"
    command = [*find_compiler(), "-source", JAVA, "-target", JAVA, "-encoding", "UTF-8", "-nowarn", "-proc:none"]
    result = subprocess.run(
        [*command, "-classpath", str(servlet_api), "-d", str(output_path), *sources],
        capture_output=True,
        text=True,
        check=False,
    )
    if result.returncode != 0:
        raise SystemExit(f"build.py: {result.stdout}{result.stderr}")
    return {
        f"WEB-INF/classes/{path.relative_to(output_path)}": path.read_bytes()
        for path in sorted(output_path.rglob("*"))
        if path.is_file()
    }


#: Archive -> the text replacements in its web.xml.
ARCHIVES = {
    "demo-1": {"@VERSION@": "1"},
    "demo-2": {"@VERSION@": "2"},
    "local": {"@VERSION@": "1", "  <distributable/>\n": ""},
    "broken": {
        "@VERSION@": "1",
        "</web-app>": "  <listener><listener-class>steadfast.demo.NoSuchClass</listener-class></listener>\n</web-app>",
    },
}


def read_pages(replacements: dict[str, str]) -> dict[str, bytes]:
    """Return path in the archive -> content, for the JSPs and web.xml."""
    descriptor = (HERE / "WEB-INF" / "web.xml").read_text(encoding="utf-8")
    for before, after in replacements.items():
        descriptor = descriptor.replace(before, after)
    pages = {path.name: path.read_bytes() for path in sorted(HERE.glob("*.jsp"))}
    return {**pages, "WEB-INF/web.xml": descriptor.encode()}


def write_archive(output_path: Path, content: dict[str, bytes]) -> None:
    """Write the archive, with bytes that do not depend on the time or the machine."""
    with zipfile.ZipFile(output_path, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in sorted(content.items()):
            # an entry made by hand has always the same time
            entry = zipfile.ZipInfo(name)
            entry.compress_type = zipfile.ZIP_DEFLATED
            entry.external_attr = 0o644 << 16
            archive.writestr(entry, data)


def main(arguments: list[str]) -> None:
    """Run the program."""
    parser = argparse.ArgumentParser(description="Build the demo application.")
    parser.add_argument("directory", type=Path)
    parser.add_argument("--servlet-api", type=Path, required=True)
    options = parser.parse_args(arguments)
    with tempfile.TemporaryDirectory() as work_dir:
        compiled = compile_classes(options.servlet_api, Path(work_dir))
    for name, replacements in ARCHIVES.items():
        write_archive(options.directory / f"{name}.war", {**compiled, **read_pages(replacements)})


if __name__ == "__main__":
    main(sys.argv[1:])
