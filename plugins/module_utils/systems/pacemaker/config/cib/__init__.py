# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CIB, Pacemaker's configuration. It is changed by a patch, so no template has all of it.

* ``compose`` turns the variables (``types``) into XML, with ``resources``, ``constraints`` and ``sections``
* ``template`` parses the XML of the user, and ``template_objects`` fits it to the variables
* ``merge`` merges that into the live CIB, with ``reuse_ids``
* ``patch`` tests the result with Pacemaker's tools, and pushes the difference
* ``export`` goes the other way, from a live CIB to variables
"""
