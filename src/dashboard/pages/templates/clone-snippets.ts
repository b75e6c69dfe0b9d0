import { quoteShell } from '../../../lib/shell.ts';
import { buildAnsibleRecipe, buildBpgResource, buildTerraformLookup, type Clone } from './recipes.ts';

export interface SnippetOptions {
  /** The copy of the template that is currently nearest to the target node. */
  readonly nearest: {
    readonly vmid: number;
    readonly node: string | null;
    readonly kind: Clone['kind'];
    readonly linkedClones: boolean | null;
  };
  readonly clusterId: string;
  /** What `template resolve` finds the template by, such as `noble` or `debian@stable`. */
  readonly name: string;
  /** Target node of the clone. */
  readonly node: string;
  /** Origin of this server, such as http://127.0.0.1:8080. */
  readonly origin: string;
  /** The start of a `curl` command that this server accepts. */
  readonly curl: string;
}

/** Builds examples for cloning a template. All of them keep its hardware, so they work whatever its drives are. */
export function buildSnippets(options: SnippetOptions) {
  const { nearest, name, clusterId, node, origin, curl } = options;
  const url = `${origin}/api/templates/resolve/${encode(name)}?cluster_id=${encode(clusterId)}&node=${encode(node)}`;
  const clone: Clone = {
    kind: nearest.kind,
    url,
    target: maskSyntax(node),
    isLinked: nearest.linkedClones === true,
  };
  const warning = ['A rebuild changes the VMID. To look it up:', buildResolveCommand(options)];
  return {
    shell: `${warning.map(toComment).join('\n')}\n\n${buildCloneCommand(nearest, node)}`,
    terraform: `${buildTerraformLookup(clone)}\n\n${buildBpgResource(clone)}`,
    ansible: buildAnsibleRecipe(clone),
    lookup: `${curl} -fsS ${quoteShell(url)}`,
  };
}

/** Encodes a part of a URL, including the quote that would end a string in YAML. */
function encode(text: string): string {
  return encodeURIComponent(text).replaceAll("'", '%27');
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
