---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The other files here link to molecule/lab/drills.
drill_baseline_ms: 1000
drill_steady_ms: 1500

# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"
# For the tasks in molecule/lab/tasks.
scenario_system: elasticsearch
scenario_url: http://127.0.0.1:9200
scenario_fingerprint: |
  stat --format '%n %Y %s' /etc/elasticsearch/* /etc/systemd/system/elasticsearch.service /opt/elasticsearch-*
  systemctl show --property=Id,MainPID elasticsearch.service
# The major version: 7, 8 or 9. The long list needs 8 or 9, because it upgrades from the version before.
scenario_major: "{{ lookup('ansible.builtin.env', 'STEADFAST_ELASTICSEARCH') | default('8' if lab_release == 'bookworm' else '9', true) }}"
# The archives that prepare.yml and baseline.yml have built.
scenario_dir: "{{ lab_driver | dirname | dirname | dirname }}/build/lab/{{ lab_name }}"
scenario_archive: "{{ lookup('ansible.builtin.file', scenario_dir ~ '/elasticsearch-' ~ scenario_major ~ '.json') | from_json }}"
scenario_previous: "{{ lookup('ansible.builtin.file', scenario_dir ~ '/elasticsearch-' ~ (scenario_major | int - 1) ~ '.json') | from_json }}"
scenario_source:
  file: "{{ scenario_archive.path }}"
  checksum: "{{ scenario_archive.checksum }}"

# The plugin from the archive of the requested version. baseline.yml unpacks it.
scenario_plugin: "{{ scenario_dir }}/elasticsearch-{{ elasticsearch_version }}/lab-plugin.zip"
scenario_plugins:
  - name: lab-plugin
    file: "{{ scenario_plugin }}"
    checksum: "sha256:{{ lookup('ansible.builtin.pipe', 'sha256sum ' ~ scenario_plugin | quote) | split | first }}"
# Creates an index as soon as the nodes have different versions. A log cluster creates one every day.
scenario_index_script: |
  import base64, ssl, sys, time, urllib.request as web
  login = base64.b64encode(b"elastic:" + open("/root/elastic.password", "rb").read()).decode()
  headers, context = {"Authorization": "Basic " + login, "Content-Type": "application/json"}, ssl.create_default_context(cafile="/root/ca.crt")
  for url in [f"https://{address}:9200" for address in sys.argv[1:]] * 600:
      time.sleep(1)
      try:
          if len(set(web.urlopen(web.Request(url + "/_cat/nodes?h=version", None, headers), timeout=5, context=context).read().split())) > 1:
              web.urlopen(web.Request(url + "/late", b'{"settings":{"number_of_shards":6}}', headers, method="PUT"), context=context)
              break
      except OSError:
          pass
# Succeeds only if the node refuses a document because it has no master.
scenario_no_master_script: |
  import json, sys, urllib.error, urllib.request as web
  url = f"http://{sys.argv[1]}:9200/scenario-minority/_doc/1?timeout=1s"
  request = web.Request(url, json.dumps({"number": 1}).encode(), {"Content-Type": "application/json"}, method="PUT")
  try:
      sys.exit("acknowledged: " + web.urlopen(request, timeout=5).read().decode())
  except urllib.error.HTTPError as error:
      body = error.read().decode()
      sys.exit(None if error.code == 503 and ("no master" in body or "master_not_discovered" in body) else body)
# Writes a hundred documents into an index that matches an index template.
scenario_write_script: |
  import json, sys, urllib.request as web
  rows = "".join(json.dumps({"index": {"_id": n}}) + "\n" + json.dumps({"number": n}) + "\n" for n in range(100))
  request = web.Request(f"http://{sys.argv[1]}:9200/logs-scenario/_bulk?refresh=true", rows.encode(), {"Content-Type": "application/x-ndjson"})
  sys.exit(json.load(web.urlopen(request, timeout=60))["errors"] or None)
# The budgets of a planned change. A client that retries notices nothing. Other clients fail for the time of an election.
scenario_planned:
  documents: {outage_ms: 0, blind_ms: 10000, lost_writes: 0}
  writes: {outage_ms: "{{ drill_room | float * drill_promised.death }}", lost_writes: 0}
  master: {outage_ms: "{{ drill_room | float * drill_promised.death }}"}
  health: {wrong: 0}
