#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_files: writes small files and directories of a node in one call."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_files
short_description: Write several small files and directories in one call
version_added: 0.1.0
description:
  - Brings files and directories to the given contents, owners and permissions, in the given order.
  - Does the work of many tasks with M(ansible.builtin.file), M(ansible.builtin.copy) and M(ansible.builtin.template),
    each of which connects to the node several times.
  - Files are replaced as a whole, so no reader sees half a file. A symbolic link at that path is replaced, too.
  - A file that is mounted by itself, as C(/etc/hosts) in containers, is written in place.
  - A directory that exists gets its owner and mode only if O(files[].mode) is set, and it has no foreign entries.
  - A link that another user can set is followed only to a directory of that user.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Reports what it would change, also where directories, users and groups are still missing.
    support: full
  diff_mode:
    description:
      - Shows contents, or owners and permissions where only these differ.
      - Set C(diff=false) and C(no_log=true) on the task when a file holds a secret. Without them the output and the
        system log of the node show it.
    support: full
options:
  files:
    description: Files and directories, in the order in which they are written.
    type: list
    elements: dict
    required: true
    suboptions:
      path:
        description: Absolute path, or a list of paths that all get the same.
        type: list
        elements: path
        required: true
      state:
        description:
          - What has to be there. V(absent) removes files and empty directories.
          - Missing parents of a directory belong to root, with mode 0755. The directory of a file has to be there.
        type: str
        choices: [file, directory, absent]
        default: file
      content:
        description: Text of a file. Required for V(file).
        type: str
      is_base64:
        description: Whether this text is the content in Base64, for a binary file.
        type: bool
        default: false
      is_recursive:
        description: Whether V(absent) also removes a directory with content. It fails if anything is mounted there.
        type: bool
        default: false
      entries:
        description: Shell patterns for the names in a directory that are not foreign. C(lost+found) never is.
        type: list
        elements: str
        default: []
      owner:
        description: Name or number of the user.
        type: str
        default: root
      group:
        description: Name or number of the group.
        type: str
        default: root
      mode:
        description: Permissions in octal, in quotes. The default is V(0644), and V(0755) for directories.
        type: str
"""

EXAMPLES = r"""
- name: Write kernel settings and a directory for the application
  steadfast.ha.node_files:
    files:
      - {path: [/srv/cache, /srv/uploads], state: directory, owner: www-data, group: www-data, mode: "0750"}
      - {path: /etc/sysctl.d/60-application.conf, content: "net.ipv4.ip_nonlocal_bind = 1\n"}
      - {path: /etc/sysctl.d/50-application.conf, state: absent}
  register: written

- name: Apply the kernel settings
  ansible.builtin.command:
    argv: [sysctl, --load=/etc/sysctl.d/60-application.conf]
  changed_when: false
  when: "'/etc/sysctl.d/60-application.conf' in written.paths"
"""

RETURN = r"""
paths:
  description: What was written, changed or removed, or would be.
  type: list
  elements: str
  returned: success
  sample: [/etc/sysctl.d/60-application.conf]
"""

import contextlib
import errno
import os
import re
import stat
from typing import Optional, TypedDict, Union

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.deletion import remove_file, remove_tree
from ansible_collections.steadfast.ha.plugins.module_utils.host.directories import list_foreign
from ansible_collections.steadfast.ha.plugins.module_utils.host.files import (
    FileEntry,
    decode_content,
    is_left_alone,
    read_bytes,
    write_atomically,
)
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.ownership import look_up_ids
from ansible_collections.steadfast.ha.plugins.module_utils.host.paths import (
    make_directories,
    open_directory,
    open_parent,
)
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import NEEDS_ROOT
from ansible_collections.steadfast.ha.plugins.module_utils.parsing.text import decode_text


class Diff(TypedDict, total=False):
    """A difference as Ansible shows it: two texts, or two sets of attributes."""

    before: Union[str, dict[str, str]]
    after: Union[str, dict[str, str]]
    before_header: str
    after_header: str


def describe_error(path: str, error: OSError, user: int, written: list[str]) -> str:
    """Return what went wrong, what to do, and what is done already."""
    sentences = [f"{path}: {error.strerror or error}."]
    if isinstance(error, PermissionError) and user:
        sentences.append(f"{NEEDS_ROOT}.")
    return " ".join([*sentences, f"Written before it: {', '.join(written) or 'nothing'}."])


def choose_mode(entry: FileEntry) -> int:
    """Return the permissions of an entry."""
    return int(entry["mode"] or ("0755" if entry["state"] == "directory" else "0644"), 8)


def find_ids(entry: FileEntry) -> tuple[int, int]:
    """Return the numbers of owner and group. Raises OSError."""
    owner, group = (int(name) if name.isdecimal() else name for name in (entry["owner"], entry["group"]))
    try:
        return look_up_ids(owner, group)
    except LookupError:
        raise OSError(f"the user {owner} or the group {group} does not exist") from None


def compare_attributes(status: os.stat_result, entry: FileEntry) -> Optional[Diff]:
    """Return how owner, group and mode differ from those of an entry."""
    present = {"owner": str(status.st_uid), "group": str(status.st_gid), "mode": f"{stat.S_IMODE(status.st_mode):04o}"}
    wanted = {"owner": entry["owner"], "group": entry["group"], "mode": f"{choose_mode(entry):04o}"}
    with contextlib.suppress(OSError):  # In check mode they may still be missing.
        wanted["owner"], wanted["group"] = map(str, find_ids(entry))
    keys = [key for key in present if present[key] != wanted[key]]
    if not keys:
        return None
    return {"before": {key: present[key] for key in keys}, "after": {key: wanted[key] for key in keys}}


def set_attributes(descriptor: int, entry: FileEntry) -> None:
    """Set owner, group and mode of an open file or directory."""
    os.fchown(descriptor, *find_ids(entry))
    os.fchmod(descriptor, choose_mode(entry))


def write_file(module: NodeModule, path: str, entry: FileEntry) -> None:
    """Replace a file as a whole. It keeps its SELinux label; a new one gets that of its place."""
    content = decode_content(entry)
    label = module.selinux_context(path) if os.path.lexists(path) else module.selinux_default_context(path)
    with open_parent(path) as (parent, name):
        try:
            write_atomically(path, content, choose_mode(entry), *find_ids(entry))
        except OSError as error:
            if error.errno != errno.EBUSY:
                raise
            with open(os.open(name, os.O_WRONLY | os.O_TRUNC | os.O_NOFOLLOW, dir_fd=parent), "wb") as file:
                set_attributes(file.fileno(), entry)
                file.write(content)
        module.set_context_if_different(f"/proc/self/fd/{parent}/{name}", label, False)


def remove_path(module: NodeModule, path: str, is_recursive: bool) -> Optional[Diff]:
    """Remove a file or a directory; return the difference, or None when it was not there."""
    if not os.path.lexists(path):
        return None
    diff: Diff = {"before": {"state": "present"}, "after": {"state": "absent"}}
    if module.check_mode:
        return diff
    if is_recursive:
        remove_tree(path)
    elif stat.S_ISDIR(os.lstat(path).st_mode):
        with open_parent(path) as (parent, name):
            os.rmdir(name, dir_fd=parent)
    else:
        remove_file(path)
    return diff


def apply_directory(module: NodeModule, path: str, entry: FileEntry) -> Optional[Diff]:
    """Bring a directory to what is declared; return the difference, or None when there was none."""
    diff: Optional[Diff] = {"before": {"state": "absent"}, "after": {"state": "directory"}}
    if os.path.isdir(path):
        diff = compare_attributes(os.stat(path), entry)
        if not diff or is_left_alone(path, entry):
            return None
    if not module.check_mode:
        make_directories(path, choose_mode(entry) & 0o755)
        with open_directory(path) as directory:
            # Another directory may have got this name since.
            if not list_foreign(directory, entry["entries"]):
                set_attributes(directory, entry)
    return diff


def apply_file(module: NodeModule, path: str, entry: FileEntry) -> Optional[Diff]:
    """Bring a file to what is declared; return the difference, or None when there was none."""
    present = read_bytes(path) if os.path.exists(path) and not os.path.islink(path) else None
    content = decode_content(entry)
    if present == content:
        diff = compare_attributes(os.lstat(path), entry)
    else:
        diff = {"before": decode_text(present or b""), "after": decode_text(content)}
    if diff and not module.check_mode:
        write_file(module, path, entry)
    return diff


def main() -> None:
    """Run the module."""
    entry_options = {
        "path": {"type": "list", "elements": "path", "required": True},
        "state": {"type": "str", "choices": ["file", "directory", "absent"], "default": "file"},
        "content": {"type": "str"},
        "is_base64": {"type": "bool", "default": False},
        "is_recursive": {"type": "bool", "default": False},
        "entries": {"type": "list", "elements": "str", "default": []},
        "owner": {"type": "str", "default": "root"},
        "group": {"type": "str", "default": "root"},
        "mode": {"type": "str"},
    }
    module = NodeModule(
        argument_spec={
            "files": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": entry_options,
                "required_if": [("state", "file", ["content"])],
            }
        },
        supports_check_mode=True,
    )
    for mode in (file["mode"] for file in module.params["files"]):
        if mode and not re.fullmatch("[0-7]{4}", mode):
            module.fail_json(msg=f"invalid mode {mode}: write four octal digits in quotes, such as '0644'")
    os.umask(0o022)
    diffs: dict[str, Diff] = {}
    for path, entry in [(path, file) for file in module.params["files"] for path in file["path"]]:
        try:
            if entry["state"] == "absent":
                diff = remove_path(module, path, entry["is_recursive"])
            elif entry["state"] == "directory":
                diff = apply_directory(module, path, entry)
            else:
                diff = apply_file(module, path, entry)
        except OSError as error:
            module.fail_json(msg=describe_error(path, error, os.geteuid(), list(diffs)))
        if diff:
            diffs[path] = {**diff, "before_header": path, "after_header": path}
    # With --diff, Ansible prints every diff that it gets, even from a task with "diff: false".
    module.exit_json(changed=bool(diffs), paths=list(diffs), diff=list(diffs.values()) if module._diff else [])


if __name__ == "__main__":
    main()
