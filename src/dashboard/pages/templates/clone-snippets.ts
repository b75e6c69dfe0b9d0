import { curlCommand } from '../../live/session.ts';

export interface SnippetOptions {
  /** The copy of the template that is currently nearest to the target node. */
  readonly nearest: { readonly vmid: number; readonly node: string | null; readonly kind: 'QEMU' | 'LXC' };
  readonly clusterId: string;
  /** VMID of the original template. */
  readonly vmid: number;
  /** Target node of the clone. */
  readonly node: string;
  /** Origin of this server, such as http://127.0.0.1:8080. */
  readonly origin: string;
}

export type Tool = 'shell' | 'terraform' | 'ansible' | 'curl';

/** Builds shell, Terraform and Ansible examples for cloning a template, plus a `curl` VMID lookup. */
export function buildSnippets({
  nearest,
  clusterId,
  vmid,
  node,
  origin,
}: SnippetOptions): { tool: Tool; text: string }[] {
  const isVm = nearest.kind === 'QEMU';
  const source = nearest.node ?? node;
  const query = `{ nearestTemplate(clusterId: ${JSON.stringify(clusterId)}, vmid: ${vmid}, node: ${JSON.stringify(node)}) { vmid node } }`;
  return [
    {
      tool: 'shell',
      text: `# on ${source}\n${isVm ? 'qm' : 'pct'} clone ${nearest.vmid} $(pvesh get /cluster/nextid)`,
    },
    {
      tool: 'terraform',
      text: [
        `resource "proxmox_virtual_environment_${isVm ? 'vm' : 'container'}" "clone" {`,
        `  node_name = "${node}"`,
        '  clone {',
        `    vm_id     = ${nearest.vmid}`,
        `    node_name = "${source}"`,
        '  }',
        '}',
      ].join('\n'),
    },
    {
      tool: 'ansible',
      text: [
        `- community.proxmox.proxmox${isVm ? '_kvm' : ''}:`,
        `    node: ${source}`,
        ...(isVm
          ? [`    vmid: ${nearest.vmid}`, '    clone: template', '    name: clone']
          : [`    clone: ${nearest.vmid}`, '    hostname: clone']),
      ].join('\n'),
    },
    {
      tool: 'curl',
      text: `${curlCommand.value} ${origin}/graphql -H 'content-type: application/json' \\\n  -d '${JSON.stringify({ query })}'`,
    },
  ];
}
