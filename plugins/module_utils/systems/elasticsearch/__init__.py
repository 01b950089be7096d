# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system Elasticsearch. Only the step render needs more than the standard library: PyYAML, on the controller."""
