# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes the node of this machine: stages its new files, tests them, and installs them."""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from ....checkpoint import store
from ....host import systemd
from ....host.copies import copy_file, copy_tree
from ....host.deletion import remove_file, remove_tree
from ....host.files import read_bytes, read_text, write_atomically
from ....host.ownership import set_owner
from ....host.paths import make_directories, open_directory
from ....host.process import poll
from ....host.process_unit import attach_process
from ....parsing.text import encode_text
from ....pipeline.errors import ValidationError
from ....pipeline.rendered_files import format_location
from ....uninstall.record import forbid_return, list_running, record_predecessors
from ..config import settings
from ..config.checksum import check_checksum
from ..config.entries import USER_FILES
from ..config.service import EXTRACTED_CA, PACKAGE_HOME, ROLE_MARK, VENDOR_FILES, Service
from ..read import by_hand, state
from ..read.identity import read_identities
from ..read.local import LocalNode, read_version
from ..read.previous import Locations, Previous, format_previous, locate_previous
from ..rules.node import check_joined
from ..types import Config
from . import disk, install, keystore, pkcs12, saved

#: The test node ends after its start. Java's optimizing compiler would only take processor time from the real node.
_QUICK_START = "-XX:TieredStopAtLevel=1"
_TEST_HEAP_MIB = 512
_STOP_TIMEOUT_S = 300


def list_desired_files(config: Config) -> dict[str, str]:
    """Return path -> text of the files that the role writes, with those of an archive that is unpacked."""
    vendor_files = {name: read_text(f"{config['vendor_dir']}/{name}") for name in VENDOR_FILES}
    vendor_files["jvm.options"] = settings.relocate_jvm_paths(
        vendor_files["jvm.options"], config["data_dir"][0], config["log_dir"]
    )
    return {
        **{f"{config['config_dir']}/{name}": text for name, text in vendor_files.items() if text},
        **config["files"],
    }


def _write_file(service: Service, path: str, data: bytes) -> None:
    """Replace a file. The node has to own its keystore, which it rewrites after an upgrade."""
    if path.endswith(keystore.FILE):
        write_atomically(path, data, 0o660, service.service_user, service.service_group)
    elif path == service.unit_file:
        write_atomically(path, data, 0o644, "root", "root")
    else:
        write_atomically(path, data, 0o640, "root", service.service_group)


def _set_permissions(service: Service, config_dir: str) -> None:
    """Create the configuration directories, and set owner and mode of them and of the keystore.

    They are sticky: the node can put its keystore there, and cannot replace what root has written.
    """
    for directory in (config_dir, f"{config_dir}/jvm.options.d"):
        make_directories(directory)
        set_owner(directory, "root", service.service_group, 0o3770)
    path = Path(config_dir, keystore.FILE)
    if path.is_symlink():
        # the node's user could make root copy any file for it
        raise ValidationError(
            f"{keystore.FILE} is a symbolic link. Put the file itself into the directory of the configuration"
        )
    if path.exists():
        _write_file(service, str(path), read_bytes(str(path)))


def _describe_problems(node: LocalNode, wait_s: float = 0) -> str:
    """Return why the node has not joined a cluster after ``wait_s`` seconds, or ''."""
    return "; ".join(state.read_state(node, check_joined, wait_s)["problems"])


def stage_files(node: LocalNode, config: Config, checkpoint: str) -> None:
    """Prepare program, configuration, keystore and plugins in the staging directory. Raises ValidationError."""
    staging = node.service.staging_dir
    if not _describe_problems(node):
        remove_tree(node.service.backup_dir)
    store.save_entry(checkpoint, saved.STAGED, b"")
    for path, source in config["sources"].items():
        if os.path.exists(path) and (errors := check_checksum(path, source["checksum"], source.get("file", path))):
            os.unlink(path)
            raise ValidationError(*errors)
    staged_dir = disk.make_empty_dir(f"{disk.make_empty_dir(staging)}/config")
    home = install.unpack_program(node, config, f"{staging}/package")
    set_owner(staged_dir, mode=0o700)
    # Of two files with one name, the first stays.
    for directory in dict.fromkeys(filter(os.path.isdir, (config["config_dir"], node.config_dir))):
        copy_tree(directory, staged_dir)
    _set_permissions(node.service, staged_dir)
    for name in VENDOR_FILES:
        if text := read_text(f"{staging}/package/etc/elasticsearch/{name}"):
            _write_file(node.service, f"{staged_dir}/{name}", encode_text(text))
    for path, text in list_desired_files(config).items():
        if path != node.service.unit_file:
            _write_file(node.service, staged_dir + path.removeprefix(config["config_dir"]), encode_text(text))
    install.stage_plugins(node, config, home, staging)
    keystore.Keystore(node, node.service.account, staging, staged_dir, config["java_home"]).write(config["keystore"])


def run_test_node(node: LocalNode, config: Config) -> None:
    """Start a second, empty node with the staged files. Raises ValidationError with its log if it does not come up.

    Elasticsearch has no other test of a configuration. This node has other ports, and joins no cluster.
    """
    staging = node.service.staging_dir
    work = disk.make_empty_dir(f"{staging}/test")
    home = config["home"]
    started = time.time()
    _set_permissions(node.service, f"{work}/config")
    copy_tree(f"{staging}/config", f"{work}/config")
    set_owner(disk.make_empty_dir(f"{work}/logs"), node.service.service_user, node.service.service_group)
    isolated = settings.isolate_settings(config["settings"])
    _write_file(node.service, f"{work}/config/elasticsearch.yml", settings.format_settings(isolated).encode())
    binds = [
        f"{work}/config:{config['config_dir']}",
        f"{work}/logs:{config['log_dir']}",
        f"{staging}/plugins:{home}/plugins",
    ]
    if os.path.isdir(f"{staging}/package"):
        os.makedirs(home, exist_ok=True)
        binds.append(f"{staging}/package{home}:{home}")
    heap = min(config["heap"] // 2**20, _TEST_HEAP_MIB)
    test_node = replace(
        node, server=None, service=replace(node.service, service_name=f"{node.service.service_name}-trial")
    )
    test_unit = test_node.service.unit_name
    unit = Path("/run/systemd/system", test_unit)
    unit.write_text(
        f"{config['files'][node.service.unit_file]}\n[Service]\nRestart=no\nEnvironmentFile=\nOOMScoreAdjust=1000\n"
        f"KillSignal=SIGKILL\nRuntimeMaxSec={config['settle_timeout']:.0f}\nBindPaths={' '.join(binds)}\n"
        f'Environment="ES_JAVA_OPTS=-Xms{heap}m -Xmx{heap}m {_QUICK_START}"\n',
        encoding="utf-8",
    )
    try:
        node.run_checked("systemctl", "daemon-reload")
        node.run(["systemctl", "restart", test_unit])
        while not os.path.exists(f"{work}/logs/http.ports"):
            has_stopped = not systemd.is_running(replace(test_node).unit)
            # the journal needs this time, too
            time.sleep(0.5)
            if has_stopped:
                log = test_node.read_log(started)
                line = next((line for name, line in config["lines"].items() if f"[{name}]" in log), 0)
                raise ValidationError(
                    f"No node was stopped. A test node does not start with {format_location(config['yml'], line)}: "
                    f"{log}. See 'journalctl -u {test_unit}'"
                )
    finally:
        node.run(["systemctl", "stop", test_unit])
        node.run(["systemctl", "reset-failed", test_unit])
        unit.unlink()


def stop_node(node: LocalNode, checkpoint: str) -> None:
    """Save where the node is, and its plugins. Then stop it. Raises ValidationError and HostError."""
    process = by_hand.find_process(node)
    # A unit that runs su is active, although the server is outside of it.
    former_unit = node.service.unit_name
    if process:
        attach_process(node.run, process, systemd.ADMIN_DIR)
        if not list_running(node.run, [former_unit]):
            former_unit = process["unit"]
            record_predecessors(node.run, "elasticsearch", [former_unit])
    if node.settings and read_version(node.home):
        _save_previous(node, former_unit, checkpoint)
    if process:
        node.run_checked("systemctl", "stop", process["unit"])
    if replace(node, server=None).unit["ActiveState"] != "inactive":
        node.stop()
    pid = node.server.pid if node.server else 0
    if not poll(lambda: not os.path.exists(f"/proc/{pid}/cwd"), bool, _STOP_TIMEOUT_S, 0.2):
        raise ValidationError(f"the stop of {former_unit} has not ended process {pid}")


def _save_previous(node: LocalNode, unit: str, checkpoint: str) -> None:
    """A node that the role has not made also keeps dated copies of its files."""
    previous = Previous(
        home=node.home, config_dir=node.config_dir, data_dir=node.data_dirs, unit=unit, version=read_version(node.home)
    )
    text = format_previous(previous).encode()
    if checkpoint and store.read_entry(checkpoint, saved.NODE) is None:
        copy_tree(f"{node.home}/plugins", disk.make_empty_dir(store.get_tree(checkpoint, saved.PLUGINS)))
        store.save_entry(checkpoint, saved.NODE, text)
    if os.path.exists(locate_previous(node.service)):
        return
    set_owner(disk.make_empty_dir(node.service.backup_dir), mode=0o700)
    _write_file(node.service, locate_previous(node.service), text)
    if ROLE_MARK not in node.unit_text:
        for path in filter(os.path.exists, [*saved.list_config_files(node.config_dir), node.service.unit_file]):
            copy_file(path, path + time.strftime(".%Y-%m-%d@%H:%M:%S~"))


def give_keystore_to_root(node: LocalNode, config: Config) -> None:
    """Prepare a stopped node for a new package. The next step gives the keystore back to the node.

    The package upgrades the keystore as root. That tool refuses to change the owner, and then the package fails.
    """
    path = f"{config['config_dir']}/{keystore.FILE}"
    if config["home"] == PACKAGE_HOME and read_version(PACKAGE_HOME) != config["version"] and os.path.exists(path):
        _set_permissions(node.service, config["config_dir"])
        write_atomically(path, read_bytes(path), 0o660, "root", node.service.service_group)


def install_files(node: LocalNode, config: Config, arguments: str, is_wiped: bool) -> None:
    """Give the stopped node its staged files, and move its data. Raises ValidationError."""
    config_dir = config["config_dir"]
    data_dirs = node.data_dirs
    staging = node.service.staging_dir
    is_upgraded = read_version(node.home) != config["version"]
    if is_upgraded or disk.plan_moves(data_dirs, config["data_dir"])[0]:
        forbid_return("elasticsearch")
    # only the data that the node would start with: its id was confirmed
    if is_wiped:
        for directory in read_identities([*disk.plan_moves(data_dirs, config["data_dir"])[0], *config["data_dir"]]):
            disk.wipe_data(directory, node.service.account)
    files = {path: encode_text(text) for path, text in list_desired_files(config).items()}
    if config["keystore"] and os.path.exists(f"{staging}/config/{keystore.FILE}"):
        files[f"{config_dir}/{keystore.FILE}"] = read_bytes(f"{staging}/config/{keystore.FILE}")
    # what plugins have brought, and what a previous directory of the configuration had
    _set_permissions(node.service, config_dir)
    copy_tree(f"{staging}/config", config_dir)
    _set_permissions(node.service, config_dir)
    files.update({path: b"" for name in USER_FILES if not os.path.lexists(path := f"{config_dir}/{name}")})
    os.makedirs(node.service.runtime_dir, exist_ok=True)
    Path(node.service.arguments_file).write_text(f"ELASTICSEARCH_FORMING={arguments}\n", encoding="utf-8")
    os.makedirs(node.service.unit_dir, exist_ok=True)
    with replacing_files(node, config, f"{staging}/plugins", data_dirs):
        for path, data in files.items():
            _write_file(node.service, path, data)
        node.run_checked("systemctl", "daemon-reload")
    write_http_ca(node, config)


@contextlib.contextmanager
def replacing_files(node: LocalNode, target: Locations, plugins_dir: str, data_dirs: list[str]) -> Iterator[None]:
    """Give a stopped node these plugins, and move its data to ``target``. The body writes its files."""
    plugins = f"{target['home']}/plugins"
    with open_directory(plugins) as directory:
        names = os.listdir(directory)
    for name in names:
        remove_tree(f"{plugins}/{name}")
    copy_tree(plugins_dir, plugins)
    moves = disk.plan_moves(data_dirs, target["data_dir"])[0]
    if errors := disk.check_moves(moves, node.run):
        raise ValidationError(*errors)
    with disk.move_data(moves, node.run_checked, node.service.account):
        yield
    install.restore_selinux_labels(node, target["config_dir"], plugins)


def write_http_ca(node: LocalNode, config: Config) -> None:
    """Write the CA of the PKCS#12 files for HTTP into a file of its own, or remove that file."""
    path = f"{config['config_dir']}/{EXTRACTED_CA}"
    if text := pkcs12.read_http_ca(node, config):
        _write_file(node.service, path, encode_text(text))
    else:
        remove_file(path)


def finish_change(node: LocalNode) -> None:
    """Remove the staged files and the downloads. Record that the node has joined a cluster, if it has."""
    for directory in (node.service.staging_dir, node.service.backup_dir, node.service.download_dir):
        remove_tree(directory)
    Path(node.service.arguments_file).unlink(missing_ok=True)
    if not _describe_problems(node):
        os.makedirs(node.service.work_dir, exist_ok=True)
        Path(node.service.joined_file).touch()
