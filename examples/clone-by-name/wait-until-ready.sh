#!/usr/bin/env bash
# Scans for a newly built version, starts replication and waits until the version is on all required nodes.
#
#   HUB_URL=http://127.0.0.1:8080 ./wait-until-ready.sh ubuntu-24.04 20240115
#
# Set API_TOKEN to an operator token if Template Hub requires authentication. MINUTES sets the timeout (default: 60).
set -euo pipefail

[[ $# -eq 2 ]] || { echo "usage: $0 <family> <version>" >&2; exit 2; }
family=$1 version=$2

hub scan --server "$HUB_URL" >&2
hub replicate run --no-wait --server "$HUB_URL" >&2
end=$((SECONDS + ${MINUTES:-60} * 60))
while [[ $(hub family show "$family" --json --server "$HUB_URL") != *"\"name\":\"$version\",\"state\":\"READY\""* ]]; do
  if ((SECONDS >= end)); then
    echo "$family $version is not ready yet. For the reason, run: hub family show $family" >&2
    exit 1
  fi
  sleep 2
done
echo "$family $version is ready"
