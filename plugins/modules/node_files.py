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
          - Missing parents of a directory get its owner and permissions, too. The directory of a file has to be there.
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
      owner:
        description: Name or number of the user.
        type: str
        default: root
      group:
        description: Name or number of the group.
        type: str
        default: root
      mode:
        description: Permissions, as for M(ansible.builtin.file). The default is V(0644), and V(0755) for directories.
        type: raw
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

import errno
import os
import tempfile
from typing import Optional, TypedDict, Union

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.files import FileEntry, decode_content
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import NEEDS_ROOT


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


def read_file(path: str) -> Optional[bytes]:
    """Return the contents of a file; None when there is none, or a symbolic link."""
    if os.path.islink(path) or not os.path.exists(path):
        return None
    with open(path, "rb") as file:
        return file.read()


def write_file(module: AnsibleModule, path: str, data: bytes) -> None:
    """Replace a file as a whole. A new one is readable for its owner only, until it gets its permissions."""
    directory = os.path.dirname(path)
    if os.path.isdir(directory) and not os.access(directory, os.W_OK):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), path)
    handle, temporary = tempfile.mkstemp(dir=module.tmpdir)
    with os.fdopen(handle, "wb") as file:
        file.write(data)
    if os.path.islink(path):
        os.unlink(path)
    mask = os.umask(0o077)
    try:
        module.atomic_move(temporary, path, unsafe_writes=True)
    finally:
        os.umask(mask)


def list_missing_directories(path: str) -> list[str]:
    """Return a directory and its parents, as far as they are not there; parents first."""
    return [] if os.path.isdir(path) else [*list_missing_directories(os.path.dirname(path)), path]


def remove_path(module: AnsibleModule, path: str) -> Optional[Diff]:
    """Remove a file or an empty directory; return the difference, or None when it was not there."""
    if not os.path.lexists(path):
        return None
    if not module.check_mode:
        (os.rmdir if os.path.isdir(path) and not os.path.islink(path) else os.unlink)(path)
    return {"before": {"state": "present"}, "after": {"state": "absent"}}


def apply_entry(module: AnsibleModule, path: str, entry: FileEntry) -> Optional[Diff]:
    """Bring a file or directory to what is declared; return the difference, or None when there was none."""
    is_directory = entry["state"] == "directory"
    diff: Diff = {}
    paths = [path]
    if is_directory:
        paths = list_missing_directories(path) or paths
        if not os.path.isdir(path):
            diff = {"before": {"state": "absent"}, "after": {"state": "directory"}}
            if not module.check_mode:
                # on a shared file system, another node may be quicker
                os.makedirs(path, exist_ok=True)
    else:
        present, content = read_file(path), decode_content(entry)
        if present != content:
            diff = {"before": (present or b"").decode(errors="replace"), "after": content.decode(errors="replace")}
            if not module.check_mode:
                write_file(module, path, content)
    # In check mode it may still be missing, and its owner as well.
    if diff and module.check_mode:
        return diff
    attributes: Diff = {}
    wanted = {**entry, "mode": entry["mode"] or ("0755" if is_directory else "0644"), "follow": True}
    for each_path in paths:
        arguments = module.load_file_common_arguments(wanted, path=each_path)
        module.set_fs_attributes_if_different(arguments, False, attributes)
    return diff or attributes or None


def main() -> None:
    """Run the module."""
    entry_options = {
        "path": {"type": "list", "elements": "path", "required": True},
        "state": {"type": "str", "choices": ["file", "directory", "absent"], "default": "file"},
        "content": {"type": "str"},
        "is_base64": {"type": "bool", "default": False},
        "owner": {"type": "str", "default": "root"},
        "group": {"type": "str", "default": "root"},
        "mode": {"type": "raw"},
    }
    module = AnsibleModule(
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
    diffs: dict[str, Diff] = {}
    for path, entry in [(path, file) for file in module.params["files"] for path in file["path"]]:
        try:
            diff = remove_path(module, path) if entry["state"] == "absent" else apply_entry(module, path, entry)
        except OSError as error:
            module.fail_json(msg=describe_error(path, error, os.geteuid(), list(diffs)))
        if diff:
            diffs[path] = {**diff, "before_header": path, "after_header": path}
    # With --diff, Ansible prints every diff that it gets, even from a task with "diff: false".
    module.exit_json(changed=bool(diffs), paths=list(diffs), diff=list(diffs.values()) if module._diff else [])


if __name__ == "__main__":
    main()
