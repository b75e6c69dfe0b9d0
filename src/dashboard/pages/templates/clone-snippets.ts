import { quoteShell } from '../../../lib/shell.ts';
import { buildAnsibleRecipe, buildTerraformRecipe, type Clone } from './recipes.ts';

export interface SnippetOptions {
  /** The copy of the template that is currently nearest to the target node. */
  readonly nearest: {
    readonly vmid: number;
    readonly node: string | null;
    readonly kind: Clone['kind'];
    readonly linkedClones: boolean | null;
  };
  /** The aliases that serve the template's version, on each node. */
  readonly aliases: readonly { readonly name: string; readonly clusterId: string; readonly node: string }[];
  readonly clusterId: string;
  /** What `template resolve` finds the template by, such as `noble` or `debian@stable`. */
  readonly name: string;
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
 * whatever its drives are. Only an alias is selected by name, because any other name may also be a tenant's.
 */
export function buildSnippets(options: SnippetOptions) {
  const { nearest, aliases, clusterId, vmid, node, origin, curl } = options;
  const holder = nearest.node ?? node;
  const alias = aliases.find((alias) => alias.clusterId === clusterId && alias.node === holder);
  const clone: Clone = {
    kind: nearest.kind,
    source: alias ? maskSyntax(alias.name) : { vmid: nearest.vmid, node: maskSyntax(holder) },
    target: maskSyntax(node),
    isLinked: nearest.linkedClones === true,
  };
  const warning = ['A rebuild changes the VMID. To look it up:', buildResolveCommand(options)]
    .map(toComment)
    .join('\n');
  const recipeWarning = alias ? [] : [warning];
  const query = `{ resolveTemplate(clusterId: ${JSON.stringify(clusterId)}, vmid: ${vmid}, node: ${JSON.stringify(node)}) { vmid node reason } }`;
  return {
    shell: [warning, buildCloneCommand(nearest, node)].join('\n\n'),
    terraform: [...recipeWarning, buildTerraformRecipe(clone)].join('\n\n'),
    ansible: [...recipeWarning, buildAnsibleRecipe(clone)].join('\n\n'),
    lookup: `${curl} ${origin}/graphql -H 'content-type: application/json' \\\n  -d ${quoteShell(JSON.stringify({ query }))}`,
  };
}

/** Returns the command that prints the current VMID for a name on a node. */
export function buildResolveCommand({
  name,
  clusterId,
  node,
}: Pick<SnippetOptions, 'name' | 'clusterId' | 'node'>): string {
  return `template-hub template resolve ${quoteShell(name)} --cluster ${quoteShell(clusterId)} --node ${quoteShell(node)}`;
}

/** Returns the command that clones a template to the node `target`, below a comment that says where to run it. */
export function buildCloneCommand(
  { kind, vmid, node, linkedClones }: SnippetOptions['nearest'],
  target: string,
): string {
  const holder = node ?? target;
  const command = [
    `${kind === 'QEMU' ? 'qm' : 'pct'} clone ${vmid} $(pvesh get /cluster/nextid)`,
    ...(linkedClones ? [] : ['--full']),
    ...(target === holder ? [] : ['--target', quoteShell(target)]),
  ].join(' ');
  const hint = linkedClones ? ' Add --full for a full clone.' : '';
  return `${toComment(`Run on ${quoteShell(holder)}.${hint}`)}\n${command}`;
}

/** Formats a comment for the shell, HCL or YAML. A line break in a name would end it. */
function toComment(text: string): string {
  return `# ${text.replaceAll(/[\s\p{Cc}]/gu, ' ')}`;
}

/** Terraform and Ansible evaluate expressions even inside quotes. No name that Proxmox accepts is changed. */
function maskSyntax(name: string): string {
  return name.replaceAll(/[^\w.-]/g, '?');
}
