"""One term of a lab portal. Start `npm run demo`, wait for "Try next", then run this file."""
# docs/guides/legacy-migration.md explains each call.
import json
import os
import ssl
import time
import uuid
from urllib.parse import quote, urlencode, urlsplit
from urllib.request import Request, urlopen

HUB_URL = os.environ.get("HUB_URL", "http://127.0.0.1:8080")
HUB_TOKEN = os.environ.get("HUB_TOKEN")  # An administrator's token. The demo needs none.
PVE_URL = os.environ.get("PVE_URL", "https://127.0.0.1:8006")
PVE_TOKEN = os.environ.get("PVE_TOKEN", "root@pam!admin=demo")
PVE_CA_FILE = os.environ.get("PVE_CA_FILE")  # A copy of the cluster's /etc/pve/pve-root-ca.pem.
CLUSTER, NODES, ORIGINAL_VMID = "alpha", ["pve1", "pve2", "pve3"], 111

PVE_TLS = ssl.create_default_context(cafile=PVE_CA_FILE)
# An older cluster's CA lacks the key usage extension, which Python 3.13's strict mode demands.
PVE_TLS.verify_flags &= ~ssl.VERIFY_X509_STRICT  # The chain and host name are still verified.
IS_DEMO = urlsplit(PVE_URL).hostname == "127.0.0.1" and PVE_TOKEN.endswith("=demo")
if IS_DEMO and not PVE_CA_FILE:  # The demo's token is public. A real one is never sent unverified.
    PVE_TLS.check_hostname = False
    PVE_TLS.verify_mode = ssl.CERT_NONE


def send(request, authorization, tls=None):
    if authorization:  # A regular header would follow a redirect, even to another host.
        request.add_unredirected_header("Authorization", authorization)
    with urlopen(request, timeout=150, context=tls) as response:
        return json.load(response)


def wait_for(field, read, seconds=3600):
    """Calls `read` until the run or task that it returns has the field, and returns its value."""
    deadline = time.monotonic() + seconds
    while (state := read()) is not None:
        if state.get(field):
            return state[field]
        if time.monotonic() > deadline:
            raise TimeoutError(f"Still running after {seconds} seconds: {state}")
        time.sleep(0.5)
    raise LookupError("The run or task was not found")


def graphql(query, **variables):
    """Sends an operation to Template Hub, and returns the value of its only field."""
    body = json.dumps({"query": query, "variables": variables}).encode()
    request = Request(f"{HUB_URL}/graphql", body, {"Content-Type": "application/json"})
    result = send(request, HUB_TOKEN and f"Bearer {HUB_TOKEN}")
    if "errors" in result:
        raise RuntimeError(result["errors"])
    return next(iter(result["data"].values()))


def mutate(mutation, selection, **values):
    input_type = f"{mutation[0].upper()}{mutation[1:]}Input"
    field = f"{mutation}(input: $input) {{ {selection} userErrors {{ code message }} }}"
    payload = graphql(f"mutation ($input: {input_type}!) {{ {field} }}", input=values)
    if payload["userErrors"]:
        raise RuntimeError(payload["userErrors"])
    return payload


def wait_for_run(run):
    """Waits for a mutation's run, which is None if there was nothing to do."""
    query = "query ($id: ID!) { replicationRun(id: $id) { id outcome } }"
    if run and wait_for("outcome", lambda: graphql(query, id=run["id"])) != "SUCCEEDED":
        raise RuntimeError(f"Run {run['id']} did not succeed")


def proxmox(method, path, **parameters):
    body = urlencode(parameters).encode() or None
    request = Request(f"{PVE_URL}/api2/json{path}", body, method=method)
    return send(request, f"PVEAPIToken={PVE_TOKEN}", PVE_TLS)["data"]


def run_task(method, vm, action="", **parameters):
    """Starts a Proxmox task for a VM, and waits until it has ended."""
    node = f"/nodes/{vm['node']}"
    upid = proxmox(method, f"{node}/qemu/{vm['vmid']}{action}", **parameters)
    status = wait_for("exitstatus", lambda: proxmox("GET", f"{node}/tasks/{quote(upid)}/status"))
    if not status.startswith(("OK", "WARNINGS")):
        raise RuntimeError(status)


def clone(vmid, node, name, full=False):
    """Creates a VM on a node, from the template that has the content of `vmid` there."""
    query = """query ($vmid: Int!, $node: String!, $cluster: String!) {
      resolveTemplate(vmid: $vmid, node: $node, clusterId: $cluster) { vmid node reason }
    }"""
    template = graphql(query, vmid=vmid, node=node, cluster=CLUSTER)
    if template["vmid"] is None:
        raise RuntimeError(template["reason"])
    newid = int(proxmox("GET", "/cluster/nextid"))
    run_task("POST", template, "/clone", newid=newid, name=name, target=node, full=int(full))
    print(f"Cloned {name} ({newid}) on {node} from {template['vmid']}")
    return {"vmid": newid, "node": node}


def main():
    name = "Networks"
    key = str(uuid.uuid4())  # Store it with the portal's class, and reuse it for retries.
    created = mutate("createClass", "class { databaseId }", name=name, idempotencyKey=key,
                     clusterId=CLUSTER, nodes=NODES, sourceVmid=ORIGINAL_VMID,
                     students=0, teacherMachine=False)
    class_id = created["class"]["databaseId"]
    print(f"Created class {class_id}")

    base = clone(ORIGINAL_VMID, NODES[1], "networks-base", full=True)
    # A teacher would install the course material now, and shut the VM down.
    run_task("POST", base, "/template")
    registered = mutate("registerClassTemplate", "run { id }", classId=class_id,
                        **base, sourceVmid=ORIGINAL_VMID, replicate=True)
    wait_for_run(registered["run"])
    print(f"Registered and copied base {base['vmid']}")

    students = [clone(base["vmid"], node, f"student-{n}") for n, node in enumerate(NODES, 1)]

    # At the end of the term, the portal deletes what it made, and Template Hub its copies.
    for student in students:
        run_task("DELETE", student)
    wait_for_run(mutate("deleteClass", "run { id }", classId=class_id, confirm=name)["run"])
    run_task("DELETE", base)
    print("Deleted the students, the class and its base")


if __name__ == "__main__":
    main()
