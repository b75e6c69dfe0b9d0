/** Turns the steps of remedies into shell commands, and says where each one runs. */
import { quoteShell } from '../lib/shell.ts';
import { formatConfigPath, guestTools, inCluster, onNode } from './host-commands.ts';
import type { Remedy, RemedyInputs, RemedyStep, ScannedGuest } from './remedy.ts';
import { endSentence } from './sentence.ts';

type Argument = string | number;

/** Returns an option with its values, or nothing if it has none. `true` stands for a flag. */
function option(name: string, value: Argument | readonly Argument[] | boolean = false): Argument[] {
  if (typeof value === 'boolean') return value ? [name] : [];
  const values = [value].flat();
  return values.length > 0 ? [name, ...values] : [];
}

/** The arguments of the `template-hub` command that executes each mutation. */
const mutationArguments: { [Name in keyof RemedyInputs]: (input: RemedyInputs[Name]) => Argument[] } = {
  adoptTemplate: ({ clusterId, vmid, asOriginal }) =>
    ['template', 'adopt', vmid, '--cluster', clusterId].concat(option('--as-original', asOriginal)),
  approveRemovals: ({ clusterId, vmids }) => ['removal', 'approve', ...vmids, '--cluster', clusterId],
  buildFamily: ({ family, force }) => ['family', 'build', family, ...option('--force', force)],
  cancelReplicationRun: ({ id }) => ['replicate', 'cancel', id],
  discardTemplateEdits: ({ clusterId, vmid }) => ['template', 'discard-edits', vmid, '--cluster', clusterId],
  recoverTemplate: ({ clusterId, name, from, node, vmid }) => {
    const options = [...option('--from', from), ...option('--node', node), ...option('--vmid', vmid)];
    return ['template', 'recover', name, '--cluster', clusterId, ...options];
  },
  removeReplicas: ({ clusterId, vmids }) => ['replicate', 'remove', ...vmids, '--cluster', clusterId],
  replicate: ({ clusterId, vmids, retry }) => {
    const options = [...option('--retry', retry), ...option('--vmid', vmids)];
    return ['replicate', 'run', '--cluster', clusterId, ...options];
  },
  resumeLink: ({ fromClusterId, toClusterId }) => ['link', 'resume', fromClusterId, toClusterId],
  resumeReplication: ({ clusterId }) => ['replicate', 'resume', clusterId],
  retryReplicationRun: ({ id }) => ['replicate', 'retry', id],
  rollbackChannel: ({ family, channel }) => ['family', 'rollback', family, channel],
  scanCluster: () => ['scan'],
};

/** Returns the unquoted arguments of the `template-hub` command that executes a mutation. */
function listArguments<Name extends keyof RemedyInputs>(step: {
  mutation: Name;
  input: RemedyInputs[Name];
}): Argument[] {
  return mutationArguments[step.mutation](step.input);
}

/**
 * VMIDs are reused, and a command may be run long after it was printed. So nothing happens unless the configuration
 * file is still the one that was scanned.
 */
function formatGuard(guest: ScannedGuest): string {
  return `echo ${quoteShell(`${guest.configDigest}  ${formatConfigPath(guest)}`)} | sha1sum -c`;
}

/** Unprotecting changes the configuration file, so one check guards both commands. */
function formatGuardedDestroy(guest: ScannedGuest, unprotect = false): string {
  const tool = guestTools[guest.kind];
  return [
    formatGuard(guest),
    ...(unprotect ? [`${tool} set ${guest.vmid} --protection 0`] : []),
    `${tool} destroy ${guest.vmid}`,
  ].join(' && ');
}

/** Returns the command of a step, without saying where it runs. */
export function formatStep(step: RemedyStep): string {
  if (step.kind === 'SHELL')
    return step.guard ? `${formatGuard(step.guard)} && ${step.command}` : step.command;
  if (step.kind === 'DESTROY') return formatGuardedDestroy(step.guest, step.unprotect);
  const args = step.kind === 'CLI' ? step.args : listArguments(step);
  return ['template-hub', ...args.map((argument) => quoteShell(String(argument)))].join(' ');
}

interface StepLocation {
  /** Wherever the CLI reaches the API, Template Hub's own host, or a root shell on a Proxmox node. */
  readonly host: 'CLIENT' | 'SERVER' | 'PROXMOX';
  /** Null if any node will do, and for the other hosts. */
  readonly node: string | null;
  /** Null unless the node belongs to a cluster other than the problem's. */
  readonly clusterId: string | null;
}

/** Returns where the command of a step must be run. */
export function locateStep(step: RemedyStep): StepLocation {
  if ('isLocal' in step && step.isLocal) return { host: 'SERVER', node: null, clusterId: null };
  if (step.kind === 'SHELL') return { host: 'PROXMOX', node: step.node, clusterId: step.clusterId ?? null };
  if (step.kind === 'DESTROY') return { host: 'PROXMOX', node: step.guest.node, clusterId: null };
  return { host: 'CLIENT', node: null, clusterId: null };
}

/**
 * Lists the commands of a problem's first remedy, with the marks that `groupByHost` reads. For a reader who does not see
 * the remedies, use `presentFirstRemedy`.
 */
export function listCommands({ remedies }: { readonly remedies: readonly Remedy[] }): string[] {
  return (remedies[0]?.steps ?? []).map((step) => {
    const { node, clusterId } = locateStep(step);
    const command = formatStep(step);
    if (node !== null) return onNode(node, command);
    return clusterId === null ? command : inCluster(clusterId, command);
  });
}

/** What a person must read before running a remedy's commands. The label may state a condition. */
export interface RemedyText {
  readonly label: string;
  readonly caution: string | null;
}

/** Returns the commands of a problem's first remedy with its label and caution. `remedy` is absent if it has none. */
export function presentFirstRemedy(problem: { readonly remedies: readonly Remedy[] }): {
  remedy?: RemedyText;
  commands: string[];
} {
  const [first] = problem.remedies;
  if (!first) return { commands: [] };
  return { remedy: { label: first.label, caution: first.caution ?? null }, commands: listCommands(problem) };
}

/**
 * Returns a remedy's label and caution as sentences, to be printed after `statement` and before the commands. Omits the
 * label if `statement` already ends with it.
 */
export function introduceCommands(statement: string, { label, caution }: RemedyText): string[] {
  const advice = endSentence(label);
  return [
    ...(statement.endsWith(advice) ? [] : [`Remedy: ${advice}`]),
    ...(caution === null ? [] : [`Caution: ${caution}`]),
  ];
}
