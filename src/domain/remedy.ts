/** What resolves a problem, as data. `remedy-commands.ts` turns the steps into commands. */

/** The GraphQL mutations that remedies use, each with the value of its `input` argument. */
export interface RemedyInputs {
  adoptTemplate: { clusterId: string; vmid: number; asOriginal?: boolean };
  approveRemovals: { clusterId: string; vmids: readonly number[] };
  buildFamily: { family: string; force?: boolean };
  cancelReplicationRun: { id: string };
  discardTemplateEdits: { clusterId: string; vmid: number };
  /** Without `from`, a person chooses the image. `vmid` and `node` are set only if the former ones cannot be used. */
  recoverTemplate: { clusterId: string; name: string; from?: number; vmid?: number; node?: string };
  removeReplicas: { clusterId: string; vmids: readonly number[] };
  replicate: { clusterId: string; vmids?: readonly number[]; retry?: boolean };
  resumeLink: { fromClusterId: string; toClusterId: string };
  resumeReplication: { clusterId: string };
  retryReplicationRun: { id: string };
  rollbackChannel: { family: string; channel: string };
  scanCluster: { clusterId: string };
}

/** A mutation, which the CLI and the dashboard can both execute. */
export type MutationStep = {
  [Name in keyof RemedyInputs]: {
    readonly kind: 'MUTATION';
    readonly mutation: Name;
    readonly input: Readonly<RemedyInputs[Name]>;
  };
}[keyof RemedyInputs];

/** A guest as a scan read it. `configDigest` is the SHA-1 of its configuration file. */
export interface ScannedGuest {
  readonly node: string;
  readonly kind: 'QEMU' | 'LXC';
  readonly vmid: number;
  readonly configDigest: string;
}

/** Returns undefined for a record whose current configuration no scan has read, such as an imported one. */
export function toScannedGuest({
  node,
  kind,
  vmid,
  configDigest,
}: Pick<ScannedGuest, 'kind' | 'vmid'> & Record<'node' | 'configDigest', string | null>):
  | ScannedGuest
  | undefined {
  return node && configDigest ? { node, kind, vmid, configDigest } : undefined;
}

/** A `template-hub` command that no button replaces. `args` are unquoted and exclude the program's name. */
interface CliStep {
  readonly kind: 'CLI';
  readonly args: readonly (string | number)[];
  /** Whether it needs the server's files, so that it has no `--server`. */
  readonly isLocal?: boolean;
}

/** Deletes a guest in Proxmox, unless its configuration has changed since the scan. */
interface DestroyStep {
  readonly kind: 'DESTROY';
  readonly guest: ScannedGuest;
  readonly unprotect?: boolean;
}

/** Any other command for root, by default on a Proxmox node. */
interface ShellStep {
  readonly kind: 'SHELL';
  readonly command: string;
  /** Whether it runs on Template Hub's host instead. */
  readonly isLocal?: boolean;
  /** Makes the command run only if this guest's configuration is unchanged since the scan. */
  readonly guard?: ScannedGuest;
  /** Null if any node of the cluster will do. */
  readonly node: string | null;
  /** Set only for a cluster other than the problem's. */
  readonly clusterId?: string;
}

export type RemedyStep = (MutationStep | CliStep | DestroyStep | ShellStep) & {
  /** Set if it deletes a guest or a volume, or discards edits or work in progress. Read it with `isDestructive`. */
  readonly isDestructive?: boolean;
};

/** One way to resolve a problem. */
export interface Remedy {
  /** The text of a button or heading, such as `Retry`. Without steps, it is the advice itself. */
  readonly label: string;
  /** What to know before applying it. Every client shows this with the remedy. */
  readonly caution?: string;
  /** Whether an image would have no intact copy afterwards. */
  readonly deletesLastCopies?: boolean;
  /** Whether it deletes an intact original, takes the name from one, or gives a name to another pool's template. */
  readonly displacesOriginal?: boolean;
  /** To be applied in order. Empty if the remedy is only advice. */
  readonly steps: readonly RemedyStep[];
}

const destructiveMutations: ReadonlySet<keyof RemedyInputs> = new Set([
  'approveRemovals',
  'cancelReplicationRun',
  'discardTemplateEdits',
  'removeReplicas',
] as const);

/** Returns whether a step deletes a guest or a volume, or discards edits or work in progress. */
export function isDestructive(step: RemedyStep): boolean {
  if (step.isDestructive || step.kind === 'DESTROY') return true;
  return step.kind === 'MUTATION' && destructiveMutations.has(step.mutation);
}

/** Creates a remedy. Without steps, `label` is the advice itself, as a sentence without its final period. */
export function createRemedy(label: string, ...steps: RemedyStep[]): Remedy {
  return { label, steps };
}

/** Creates a step that the CLI and the dashboard can both execute. */
export function mutationStep<Name extends keyof RemedyInputs>(mutation: Name, input: RemedyInputs[Name]) {
  return { kind: 'MUTATION', mutation, input } as const;
}

/** Creates a `template-hub` command that works wherever the CLI reaches the API. */
export function cliStep(...args: (string | number)[]): RemedyStep {
  return { kind: 'CLI', args };
}

/** Creates a `template-hub` command that works only on the server's host. */
export function localStep(...args: (string | number)[]): RemedyStep {
  return { kind: 'CLI', args, isLocal: true };
}

/** Creates a command for root on `node`, or on any node if that is null. The caller quotes its arguments. */
export function shellStep(node: string | null, command: string): ShellStep {
  return { kind: 'SHELL', command, node };
}

/** Returns whether a step executes the given mutation. */
export function isMutation<Name extends keyof RemedyInputs>(
  step: RemedyStep,
  mutation: Name,
): step is Extract<RemedyStep, { mutation: Name }> {
  return step.kind === 'MUTATION' && step.mutation === mutation;
}
