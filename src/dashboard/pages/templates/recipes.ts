/** The recipes that the dashboard shares with docs/guides/provisioning-tools.md (`npm run docs`). */

export interface Clone {
  readonly kind: 'QEMU' | 'LXC';
  /** An alias, or one template and its node. */
  readonly source: string | { readonly vmid: number; readonly node: string };
  /** The node of the new guest. */
  readonly target: string;
  /** Whether the template is known to support linked clones. Proxmox does not fall back to a full one. */
  readonly isLinked: boolean;
}

/** Returns the value of `full`, which both tools default to true, with a comment. */
function formatFull(isLinked: boolean): string {
  return isLinked ? 'false # true makes a full clone' : 'true';
}

/** Without `storage`, Ansible's container module sends `full=1`, whatever `clone_type` says. */
const linkedContainerOptions = `clone_type: linked # full makes a full clone on this storage
    storage: local-lvm # a linked clone ignores the value, but needs the option`;

/** Returns a configuration for the bpg provider, which replaces a guest whose `clone` changes unless told not to. */
export function buildTerraformRecipe({ kind, source, target, isLinked }: Clone): string {
  const type = kind === 'QEMU' ? 'vm' : 'container';
  const isAlias = typeof source === 'string';
  // A container would otherwise inherit the template's name.
  const name = kind === 'QEMU' ? 'name      = "web-1"' : 'initialization {\n    hostname = "web-1"\n  }';
  const resource = `resource "proxmox_virtual_environment_${type}" "web" {
  ${name}
  node_name = "${target}"
  clone {
    vm_id     = ${isAlias ? 'local.template.vm_id' : source.vmid}
    node_name = ${isAlias ? 'local.template.node_name' : `"${source.node}"`}
    full      = ${formatFull(isLinked)}
  }
  lifecycle {
    ignore_changes = [clone] # or a new template would destroy the guest
  }
}`;
  if (!isAlias) return resource;
  return `data "proxmox_virtual_environment_${type}s" "templates" {
  filter {
    name   = "name"
    values = ["${source}"]
  }
  filter {
    name   = "template"
    values = [true]
  }
}

locals {
  copies = data.proxmox_virtual_environment_${type}s.templates.${type}s
  # The node's own copy, or one on shared storage. Without either, only new guests fail.
  template = concat(
    [for vm in local.copies : vm if vm.node_name == "${target}"],
    local.copies,
    [{ vm_id = 999999999, node_name = "${target}" }],
  )[0]
}

${resource}`;
}

/** Returns tasks for `community.proxmox`. An alias is looked up first, because `clone` rejects a repeated name. */
export function buildAnsibleRecipe({ kind, source, target, isLinked }: Clone): string {
  const isAlias = typeof source === 'string';
  const { vmid, node } = isAlias ? { vmid: "'{{ template.vmid }}'", node: '{{ template.node }}' } : source;
  const newId = '510 # a free VMID; once it exists, the task does nothing';
  const task =
    kind === 'QEMU'
      ? `- community.proxmox.proxmox_kvm:
    clone: template # any text, because vmid selects the template
    vmid: ${vmid}
    node: '${node}'
    target: '${target}'
    newid: ${newId}
    name: web-1
    full: ${formatFull(isLinked)}
    timeout: 600`
      : `- community.proxmox.proxmox:
    clone: ${vmid}
    node: '${node}' # this module cannot clone to another node
    vmid: ${newId}
    hostname: web-1
    ${isLinked ? linkedContainerOptions : 'clone_type: full'}
    timeout: 600`;
  if (!isAlias) return task;
  return `- community.proxmox.proxmox_vm_info:
    name: '${source}'
  register: found
  until: found is succeeded # it can fail just after any guest is created
  retries: 5
${task}
  vars: # the node's own copy, or one on shared storage
    copies: "{{ found.proxmox_vms | selectattr('template') | list }}"
    template: "{{ (copies | selectattr('node', 'eq', '${target}') | list + copies) | first }}"`;
}
