# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The usual clients that put a cluster under load. Each is a program that runs in the network of the lab's client.

It reads its settings as one line of JSON, and prints ``ready``. At the end of its input it prints its ``Result``.
"""
