import { buildAnsibleRecipe, buildTerraformRecipe, type Clone } from './recipes.ts';

export interface SnippetOptions {
  /** The copy of the template that is currently nearest to the target node. */
  readonly nearest: {
    readonly vmid: number;
    readonly node: string | null;
    readonly kind: Clone['kind'];
  };
  /** The aliases that serve the template's version, on each node. */
  readonly aliases: readonly { readonly name: string; readonly clusterId: string; readonly node: string }[];
  readonly clusterId: string;
  /** VMID of the original template. */
  readonly vmid: number;
  /** Target node of the clone. */
  readonly node: string;
  /** Origin of this server, such as http://127.0.0.1:8080. */
  readonly origin: string;
  /** The start of a `curl` command that this server accepts. */
  readonly curl: string;
}

/**
 * Builds examples for cloning a template, plus a VMID lookup. All of them keep the template's hardware, so they work
 * whatever its drives are.
 */
export function buildSnippets({ nearest, aliases, clusterId, vmid, node, origin, curl }: SnippetOptions) {
  const { kind } = nearest;
  const holder = nearest.node ?? node;
  const alias = aliases.find((alias) => alias.clusterId === clusterId && alias.node === holder);
  const clone = { kind, source: alias?.name ?? { vmid: nearest.vmid, node: holder }, target: node };
  const command = `${kind === 'QEMU' ? 'qm' : 'pct'} clone ${nearest.vmid} $(pvesh get /cluster/nextid)`;
  const query = `{ nearestTemplate(clusterId: ${JSON.stringify(clusterId)}, vmid: ${vmid}, node: ${JSON.stringify(node)}) { vmid node } }`;
  return {
    shell: `# on ${holder}\n${command}${node === holder ? '' : ` --target ${node}`}`,
    terraform: buildTerraformRecipe(clone),
    ansible: buildAnsibleRecipe(clone),
    lookup: `${curl} ${origin}/graphql -H 'content-type: application/json' \\\n  -d '${JSON.stringify({ query })}'`,
  };
}
