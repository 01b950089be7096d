# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names and directories of a node on its machine."""

from __future__ import annotations

import contextlib
import grp
from dataclasses import dataclass, fields, replace

from ....host.accounts import Account, find_unit_account
from ....trust.files import describe_unsafe_files
from ..types import ServiceOptions

#: where the vendor's packages have the program, the configuration and the data
PACKAGE_HOME = "/usr/share/elasticsearch"
PACKAGE_CONFIG = "/etc/elasticsearch"
PACKAGE_DATA = "/var/lib/elasticsearch"
#: in the header of each file that the role writes
ROLE_MARK = "role steadfast.ha"
#: in the directory of the configuration: the CA that the role has taken from the PKCS#12 files for HTTP
EXTRACTED_CA = "steadfast-http-ca.crt"
#: in the same directory: the files that come with the program
VENDOR_FILES = ("jvm.options", "log4j2.properties")
#: Version 3.0.0 has written these. With Elastic's own line for the same repository, apt then reads no source.
FORMER_APT_FILES = (
    "/etc/apt/sources.list.d/steadfast-elasticsearch.sources",
    "/etc/apt/keyrings/steadfast-elasticsearch.asc",
)


@dataclass(frozen=True)
class Service:
    """How a node is set up on its machine. The fields are variables of the role, with their defaults."""

    service_name: str = "elasticsearch"
    service_user: str = "elasticsearch"
    service_group: str = "elasticsearch"
    unit_dir: str = "/etc/systemd/system"
    #: the role's own directory: downloads, and the next files of the node
    work_dir: str = "/var/lib/steadfast-elasticsearch"
    runtime_dir: str = "/run"

    @classmethod
    def from_options(cls, options: ServiceOptions) -> Service:
        """Return the service that module arguments or checked variables describe. Other keys are ignored."""
        return cls(**{field.name: str(options.get(field.name)) for field in fields(cls) if field.name in options})

    @property
    def account(self) -> Account:
        """The user and the group of the variables; root while they do not exist."""
        account = find_unit_account(self.service_user)
        with contextlib.suppress(KeyError):
            return replace(account, gid=grp.getgrnam(self.service_group).gr_gid)
        return account

    def check_directories(self) -> list[str]:
        """Return an error for each of the role's own directories that another user can change."""
        paths = {"work_dir": self.work_dir, "runtime_dir": self.runtime_dir, "unit_dir": self.unit_dir}
        return [
            f"elasticsearch_{name}: {reason}. Choose a directory of root"
            for name, path in paths.items()
            if (reason := describe_unsafe_files([path]))
        ]

    @property
    def unit_name(self) -> str:
        """The name of the unit, with its suffix."""
        return f"{self.service_name}.service"

    @property
    def unit_file(self) -> str:
        """Where the role writes the unit."""
        return f"{self.unit_dir}/{self.unit_name}"

    @property
    def arguments_file(self) -> str:
        """The path of the file with extra server arguments. It exists only while the role bootstraps the node."""
        return f"{self.runtime_dir}/{self.service_name}-forming.env"

    @property
    def write_mark(self) -> str:
        """The path of the marker that a test write through the node has failed before a change."""
        return f"{self.runtime_dir}/{self.service_name}-writes-fail"

    @property
    def secrets_dir(self) -> str:
        """The directory of root that has the generated secrets. It does not move with the other directories."""
        return f"/etc/steadfast-{self.service_name}"

    @property
    def secrets_file(self) -> str:
        """The path of the generated password and CA. All members have the same file."""
        return f"{self.secrets_dir}/secrets.json"

    @property
    def apt_dir(self) -> str:
        """The directory that has the source, the key and the lists by which apt downloads the package."""
        return f"{self.download_dir}/apt"

    @property
    def joined_file(self) -> str:
        """The path of the marker that the node has been in a cluster. It prevents that a second cluster is formed."""
        return f"{self.work_dir}/joined"

    @property
    def keystore_digest_file(self) -> str:
        """The path of the checksum of the keystore that the role has written last, together with its secrets."""
        return f"{self.work_dir}/keystore.sha256"

    @property
    def staging_dir(self) -> str:
        """The directory that has the new files until the change is finished."""
        return f"{self.work_dir}/next"

    @property
    def backup_dir(self) -> str:
        """The directory that says where the node was, until the change is finished."""
        return f"{self.work_dir}/former"

    @property
    def download_dir(self) -> str:
        """The directory that has the archive or package, and the plugins, until the change is finished."""
        return f"{self.work_dir}/downloads"
