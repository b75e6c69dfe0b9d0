/** What a clone is to be made of, and where. */
export interface SnippetOptions {
  /** The copy that is nearest at the moment. */
  readonly nearest: { readonly vmid: number; readonly node: string | null; readonly kind: 'QEMU' | 'LXC' };
  readonly clusterId: string;
  /** VMID of the original. */
  readonly vmid: number;
  /** Where the clone is to be. */
  readonly node: string;
  /** Of this server, such as http://127.0.0.1:8080. */
  readonly origin: string;
}

export type Tool = 'shell' | 'terraform' | 'ansible' | 'curl';

/** The same clone for each tool; `curl` asks this server each time instead of keeping a number that gets old. */
export function buildSnippets({
  nearest,
  clusterId,
  vmid,
  node,
  origin,
}: SnippetOptions): { tool: Tool; text: string }[] {
  const isMachine = nearest.kind === 'QEMU';
  const source = nearest.node ?? node;
  const query = `{ nearestTemplate(clusterId: ${JSON.stringify(clusterId)}, vmid: ${vmid}, node: ${JSON.stringify(node)}) { vmid node } }`;
  return [
    {
      tool: 'shell',
      text: `# on ${source}\n${isMachine ? 'qm' : 'pct'} clone ${nearest.vmid} $(pvesh get /cluster/nextid)`,
    },
    {
      tool: 'terraform',
      text: [
        `resource "proxmox_virtual_environment_${isMachine ? 'vm' : 'container'}" "clone" {`,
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
        `- community.proxmox.proxmox${isMachine ? '_kvm' : ''}:`,
        `    node: ${source}`,
        ...(isMachine
          ? [`    vmid: ${nearest.vmid}`, '    clone: template', '    name: clone']
          : [`    clone: ${nearest.vmid}`, '    hostname: clone']),
      ].join('\n'),
    },
    {
      tool: 'curl',
      text: `curl ${origin}/graphql -H 'content-type: application/json' \\\n  -d '${JSON.stringify({ query })}'`,
    },
  ];
}
