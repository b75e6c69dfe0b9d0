/** The recipes that the dashboard shares with docs/guides/provisioning-tools.md (`npm run docs`). */

export interface Clone {
  readonly kind: 'QEMU' | 'LXC';
  /** The URL of the lookup. It must contain no quotes or braces. */
  readonly url: string;
  /** The node of the new guest. */
  readonly target: string;
  /** Whether the template is known to support linked clones. Only Ansible's container module cannot ask the lookup. */
  readonly isLinked: boolean;
}

/**
 * Returns the Terraform blocks that define `local.template`, for either provider. Proxmox rejects the fallback's VMID,
 * so nobody can put a template there.
 */
export function buildTerraformLookup({ url, target }: Clone): string {
  return `variable "hub_token" {
  sensitive = true # a viewer's token, from TF_VAR_hub_token
}

data "http" "template" {
  url             = "${url}"
  request_headers = { Authorization = "Bearer \${var.hub_token}" }
  retry { # waits up to five minutes for a copy that is on its way
    attempts     = 20
    max_delay_ms = 1000
  }
}

locals {
  # Without a result, only new guests fail, because this VMID is invalid.
  template = merge(
    { vmid = 1000000000, node = "${target}", linked_clones = false },
    try(jsondecode(data.http.template.response_body), {}),
  )
}

check "template" {
  assert {
    condition     = data.http.template.status_code == 200
    error_message = data.http.template.response_body
  }
}`;
}

/** Returns a resource of the bpg provider, which replaces a guest whose `clone` changes unless told not to. */
export function buildBpgResource({ kind, target }: Clone): string {
  // A container would otherwise inherit the template's name.
  const name = kind === 'QEMU' ? 'name      = "web-1"' : 'initialization {\n    hostname = "web-1"\n  }';
  return `resource "proxmox_virtual_environment_${kind === 'QEMU' ? 'vm' : 'container'}" "web" {
  ${name}
  node_name = "${target}"
  # pool_id = "apps" # needed if the Proxmox token is limited to a pool
  clone {
    vm_id     = local.template.vmid
    node_name = local.template.node
    full      = local.template.linked_clones != true
  }
  lifecycle {
    ignore_changes = [clone] # or a new template would destroy the guest
  }
}`;
}

/** Without `storage`, Ansible's container module sends `full=1`, whatever `clone_type` says. */
const linkedContainerOptions = `clone_type: linked # full makes a full clone on this storage
        storage: local-lvm # a linked clone ignores the value, but needs the option`;

/** Returns tasks for `community.proxmox`. The token is sent as a password, which Ansible keeps out of its logs. */
export function buildAnsibleRecipe({ kind, url, target, isLinked }: Clone): string {
  const clone =
    kind === 'QEMU'
      ? `community.proxmox.proxmox_kvm:
        clone: template # any text, because vmid selects the template
        vmid: '{{ found.json.vmid }}'
        node: '{{ found.json.node }}'
        target: '${target}'
        newid: 510
        name: web-1
        full: '{{ not found.json.linked_clones }}'`
      : `community.proxmox.proxmox:
        clone: '{{ found.json.vmid }}'
        node: '{{ found.json.node }}' # this module cannot clone to another node
        vmid: 510
        hostname: web-1
        ${isLinked ? linkedContainerOptions : 'clone_type: full'}`;
  return `- community.proxmox.proxmox_vm_info:
    vmid: 510 # the new guest's VMID, here and below
  register: existing
- when: not existing.proxmox_vms
  block:
    - ansible.builtin.uri:
        url: '${url}'
        url_username: ansible
        url_password: "{{ lookup('env', 'HUB_TOKEN') }}" # a viewer's token
        force_basic_auth: true
      register: found
      until: found.status != 503 # waits for a copy that is on its way
      retries: 20
      delay: 15
    - ${clone}
        # pool: apps # needed if the Proxmox token is limited to a pool
        timeout: 600`;
}
