#!/usr/bin/env bash
# Clones a template by name: resolves its VMID with Template Hub, then clones it through the Proxmox VE API.
#
#   HUB_URL=http://127.0.0.1:8080 PVE_URL=https://pve1:8006 PVE_TOKEN='hub@pve!ci=…' ./clone.sh ubuntu-24.04@stable pve1 web-1
#
# Set HUB_TOKEN if Template Hub requires authentication, and PVE_CA to a copy of the cluster's /etc/pve/pve-root-ca.pem.
# Prints only the VMID of the clone.
set -euo pipefail

[[ $# -eq 3 ]] || { echo "usage: $0 <family>[@<channel>] <node> <name>" >&2; exit 2; }
family=${1%%@*} node=$2 name=$3
channel=latest
[[ $1 == *@* ]] && channel=${1#*@}

# Pass tokens through a file descriptor, because other local users can read command arguments.
hub() {
  curl -sS --fail-with-body \
    -H @<([[ -z ${HUB_TOKEN-} ]] || echo "Authorization: Bearer $HUB_TOKEN") "$HUB_URL/api/$1"
}
pve() {
  local path=$1
  shift
  curl -sS --fail-with-body ${PVE_CA:+--cacert "$PVE_CA"} -H @<(echo "Authorization: PVEAPIToken=$PVE_TOKEN") \
    "$@" "$PVE_URL/api2/json/$path"
}
# Extracts the named field from a response such as {"data":"100"}.
value() { sed -E 's/.*"'"$1"'": *"?([^",}]*).*/\1/'; }

if ! found=$(hub "families/$family/channels/$channel?node=$node"); then
  echo "$found" >&2
  exit 1
fi
template=$(value vmid <<<"$found")
# A template on shared storage may be on another node, which must receive the clone request.
host=$(value node <<<"$found")
vmid=$(pve cluster/nextid | value data)
task=$(pve "nodes/$host/qemu/$template/clone" -d "newid=$vmid" -d "target=$node" --data-urlencode "name=$name" | value data)

until status=$(pve "nodes/$host/tasks/$task/status") && [[ $status == *'"stopped"'* ]]; do sleep 1; done
[[ $status == *'"exitstatus":"OK"'* ]] || { echo "$status" >&2; exit 1; }
echo "$vmid"
