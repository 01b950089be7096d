# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpacks the program and stages its plugins, without a change to the running node."""

from __future__ import annotations

import glob
import os
import re
import shutil

from ....host.accounts import Account
from ....host.copies import copy_tree, rename_path
from ....host.deletion import remove_tree
from ....host.files import read_text, write_atomically
from ....host.ownership import set_owner
from ....host.paths import open_directory
from ....parsing.text import encode_text
from ....pipeline.errors import ValidationError
from ..config.service import PACKAGE_HOME
from ..read.local import LocalNode, find_cause, read_version
from ..read.vendor_tools import build_command
from ..types import Config
from .disk import make_empty_dir

#: in the directory of a plugin that the role has installed: the version of the server, and the plugin's checksum
_RECEIPT = "steadfast-receipt"


def unpack_program(node: LocalNode, config: Config, scratch: str) -> str:
    """Unpack the desired Elasticsearch version, and return its directory. A package goes into ``scratch``.

    Raises ValidationError.
    """
    home = str(config["home"])
    version = config["version"]
    download = config["download"]
    if read_version(home) == version:
        return home
    if home != PACKAGE_HOME:
        unpacked = make_empty_dir(f"{home}.part")
        # The prefix may be the home of the node's account.
        with open_directory(unpacked) as directory:
            if os.fstat(directory).st_uid != os.getuid() or os.listdir(directory):
                raise ValidationError(f"another user has replaced {unpacked}. Choose another elasticsearch_prefix")
            options = ["--no-same-owner", "--strip-components=1", "-C", f"/proc/{os.getpid()}/fd/{directory}"]
            try:
                node.run_checked("tar", "-xf", download, *options)
            except ValidationError as error:
                # A part of the program would keep the disk full, also for the node that runs.
                remove_tree(unpacked)
                advice = f"If the disk is full, make room in {os.path.dirname(home)}, or set elasticsearch_prefix"
                raise ValidationError(f"{error}. {advice}") from None
    else:
        unpacked = make_empty_dir(scratch) + home
        is_deb = download.endswith(".deb")
        if download not in config["sources"]:
            by_dnf = ["dnf", "download", "--enablerepo=steadfast-elasticsearch", f"--arch={os.uname().machine},noarch"]
            by_apt = ["apt-get", "-c", f"{node.service.apt_dir}/apt.conf", "download", f"elasticsearch={version}"]
            node.run_checked(*(by_apt if is_deb else [*by_dnf, f"elasticsearch-{version}"]), cwd=scratch)
            os.replace(glob.glob(f"{scratch}/elasticsearch*")[0], download)
            if not is_deb:
                # Unlike apt, dnf checks no signature when it only downloads. The test node runs this program.
                node.run_checked("rpmkeys", "--define=_pkgverify_level all", "--checksig", download)
        node.run_checked(
            "sh", "-c", 'dpkg-deb -x "$0" .' if is_deb else 'rpm2archive - <"$0" | tar -xz', download, cwd=scratch
        )
    if read_version(unpacked) != version:
        raise ValidationError(
            f"elasticsearch_source has version {read_version(unpacked) or 'none'}, but {version} is asked for. "
            "Correct it, or elasticsearch_version"
        )
    if home == PACKAGE_HOME:
        return unpacked
    rename_path(unpacked, home)
    restore_selinux_labels(node, home)
    return home


def restore_selinux_labels(node: LocalNode, *paths: str) -> None:
    """Give files the labels that SELinux has for their place."""
    if os.path.exists("/sys/fs/selinux/enforce") and shutil.which("restorecon"):
        node.run_checked("restorecon", "-R", *paths)


def list_plugin_changes(home: str, config: Config) -> tuple[list[str], list[str]]:
    """Return the plugins to install and those to remove. Plugins that the role did not install stay.

    Raises ValidationError.
    """
    receipts = {os.path.basename(path): read_text(f"{path}/{_RECEIPT}") for path in glob.glob(f"{home}/plugins/*")}
    others = [name for name in sorted(receipts) if name not in config["plugins"]]
    by_hand = [name for name in others if not receipts[name]]
    if by_hand and read_version(home) != config["version"]:
        raise ValidationError(
            f"the plugin {', '.join(by_hand)} was installed by hand, and has to be upgraded with the server. "
            "Add it to elasticsearch_plugins, or remove it"
        )
    missing = [
        name for name, value in config["plugins"].items() if receipts.get(name) != f"{config['version']} {value}"
    ]
    return missing, [name for name in others if receipts[name]]


def stage_plugins(node: LocalNode, config: Config, program: str, stage: str) -> None:
    """Fill ``stage``/plugins with the desired plugins. The vendor's tools can take ``stage`` for their home."""
    missing, unwanted = list_plugin_changes(node.home, config)
    make_empty_dir(f"{stage}/plugins")
    if os.path.isdir(f"{node.home}/plugins"):
        copy_tree(f"{node.home}/plugins", f"{stage}/plugins")
    for name in missing + unwanted:
        remove_tree(f"{stage}/plugins/{name}")
    _add_tools(program, stage)
    if missing:
        _install_plugins(node, config, program, stage, missing)


def _add_tools(program: str, home: str) -> None:
    copy_tree(f"{program}/bin", f"{home}/bin")
    for name in {"lib", "modules", "jdk"}.intersection(os.listdir(program)):
        os.symlink(f"{program}/{name}", f"{home}/{name}")
    # In packages the tools read a file that may not be there yet, or that names the configuration in use.
    script = read_text(f"{program}/bin/elasticsearch-env")
    script = re.sub(r"(?m)^[ \t]*source /etc/(default|sysconfig)/elasticsearch", ":", script)
    write_atomically(f"{home}/bin/elasticsearch-env", encode_text(script), 0o755)


def _install_plugins(node: LocalNode, config: Config, program: str, stage: str, names: list[str]) -> None:
    """The node's account may own the tool. So it runs it, in a home of its own, and root copies the result."""
    account = node.service.account
    home = make_empty_dir(f"{stage}/installer")
    _add_tools(program, home)
    for directory in ("plugins", "config"):
        copy_tree(f"{stage}/{directory}", f"{home}/{directory}")
    for directory in (f"{home}/bin", f"{home}/plugins", f"{home}/config", home):
        set_owner(directory, account.uid, account.gid, 0o700)
    # These have the proxy for the download.
    variables = [f"{name}={os.environ[name]}" for name in ("ES_JAVA_OPTS", "CLI_JAVA_OPTS") if name in os.environ]
    command = ["env", *variables, *build_command(account, home, f"{home}/config", config["java_home"], "plugin")]
    for name in names:
        source = f"file://{node.service.download_dir}/{name}.zip" if config["plugins"][name] else name
        code, output, error = node.run_as(account, [*command, "install", "--batch", source])
        if code:
            raise ValidationError(f"'elasticsearch-plugin install {source}' failed: {find_cause(error or output)}")
        if not os.path.isdir(f"{home}/plugins/{name}"):
            with open_directory(f"{home}/plugins") as plugins:
                plugin_names = ", ".join(os.listdir(plugins)) or "none"
            raise ValidationError(
                f"elasticsearch_plugins: {name} has another name, or is part of the server. Found: {plugin_names}"
            )
        copy_tree(f"{home}/plugins/{name}", f"{stage}/plugins/{name}", Account(os.getuid(), os.getgid()))
        write_atomically(
            f"{stage}/plugins/{name}/{_RECEIPT}", f"{config['version']} {config['plugins'][name]}".encode()
        )
    # what the plugins have brought
    copy_tree(f"{home}/config", f"{stage}/config")
