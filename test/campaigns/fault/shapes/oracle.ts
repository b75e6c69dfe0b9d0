/** Judges a clone by what the generator knows, what the simulator did and what Template Hub printed. */
import { z } from 'zod';
import { isShared, type ClusterShape, type ExistingTemplate, type NodeShape } from './shape.ts';

export const violationKinds = ['wrong_image', 'unusable', 'silent', 'harmed'] as const;
export type ViolationKind = (typeof violationKinds)[number];

export interface Violation {
  readonly kind: ViolationKind;
  readonly message: string;
}

/** The part of `template-hub status --json` that the rules read. */
export const problemSchema = z.object({
  code: z.string(),
  severity: z.string(),
  subject: z.string(),
  clusterId: z.string().nullable(),
  nodes: z.array(z.string()),
});
export type Problem = z.output<typeof problemSchema>;

export interface Stage {
  readonly name: string;
  /** The content of the channel's version. */
  readonly image: string;
  /** The content of the version before it, unless that is revoked. */
  readonly previous?: string;
  /** The values of `NodeShape.full` that apply by now. */
  readonly full: readonly NodeShape['full'][];
}

/** The content of the clone's disk, or the reason why there is no clone. */
export type CloneResult = { readonly image: string | undefined } | { readonly error: string };

export interface Evidence {
  readonly node: NodeShape;
  readonly stage: Stage;
  readonly clone: CloneResult;
  /** The output of the cluster's last setup. */
  readonly setup: string;
  /** The problems of the cluster's family. */
  readonly problems: readonly Problem[];
}

export function judgeClone(evidence: Evidence): ViolationKind[] {
  const { node, stage, clone, setup } = evidence;
  const problems = evidence.problems.filter(({ nodes }) => nodes.includes(node.name));
  if ('image' in clone) {
    const isBehind = stage.previous !== undefined && problems.some(({ code }) => code === 'ALIAS_BEHIND');
    return clone.image === stage.image || (isBehind && clone.image === stage.previous) ? [] : ['wrong_image'];
  }
  const isAnnounced = warnsAbout(setup, node.name) || problems.some(isAboutMissingCopy);
  return [
    ...(canBeServed(node, stage) ? (['unusable'] as const) : []),
    ...(isAnnounced ? [] : (['silent'] as const)),
  ];
}

/**
 * Storage types never excuse a failure. Only ZFS cannot be reached from other types, but a ZFS node with room can
 * build the template itself. From there, migration reaches ZFS, and a converting clone through the staging
 * directory reaches everything else.
 */
function canBeServed({ guestStorage, full }: NodeShape, stage: Stage): boolean {
  return guestStorage !== undefined && !stage.full.includes(full);
}

/** The problem of a taken or shared name lists the node of the user's guest, and says nothing about that node's template. */
function isAboutMissingCopy({ severity, code }: Problem): boolean {
  return severity !== 'INFO' && !['ALIAS_TAKEN', 'SAME_NAME_MISMATCH', 'SAME_NAME_OTHER_POOL'].includes(code);
}

/** Returns whether a warning or an error names the node. Failover, a taken name and the user's own templates do not count. */
function warnsAbout(setup: string, node: string): boolean {
  const mention = new RegExp(`(?<![\\w@/-])${node}(?![\\w-])`);
  return setup
    .split('\n')
    .some(
      (line) =>
        /^ *[!✗] (?!Not in the plan|Not added for failover|The name |The templates named )/.test(line) &&
        mention.test(line),
    );
}

/** The results of what people do without Template Hub, by a description of the action. */
export type Habits = Record<string, { readonly works: boolean; readonly result: string }>;

/** Describes each action that worked before and has another result now. No warning excuses that. */
export function listHarms(before: Habits, after: Habits): string[] {
  return Object.entries(before).flatMap(([action, { works, result }]) => {
    const now = after[action]?.result;
    return works && now !== result ? `${action} gave ${result}, and now gives ${now}` : [];
  });
}

export interface ExistingEvidence extends Pick<Evidence, 'node' | 'clone'> {
  readonly cluster: ClusterShape;
  readonly name: string;
  /** The problems of the cluster. */
  readonly problems: readonly Problem[];
}

/** Judges the clone of an existing template. A node must get its own of that name, or else any of them. */
export function judgeExisting({ cluster, name, node, clone, problems }: ExistingEvidence): ViolationKind[] {
  const named = cluster.past?.templates.filter((template) => template.name === name) ?? [];
  const own = named.find((template) => template.node === node.name);
  if ('image' in clone)
    return (own ? [own] : named).some(({ image }) => image === clone.image) ? [] : ['wrong_image'];
  if (!own && isReportedContest(named, problems)) return [];
  const isAnnounced = problems.some(
    (problem) => problem.nodes.includes(node.name) && isAboutMissingCopy(problem),
  );
  return [
    ...(named.some((template) => canReach(template, node, cluster)) ? (['unusable'] as const) : []),
    ...(isAnnounced ? [] : (['silent'] as const)),
  ];
}

/** Returns whether namesakes are in different pools and a warning says so. Only a person can choose between them. */
function isReportedContest(named: readonly ExistingTemplate[], problems: readonly Problem[]): boolean {
  const memberships = new Set(named.map(({ access }) => access === 'pooled' || access === 'denied'));
  const warnings = problems.filter(
    ({ code, severity }) => code === 'SAME_NAME_OTHER_POOL' && severity === 'WARNING',
  );
  return (
    memberships.size > 1 && warnings.some(({ nodes }) => named.every(({ node }) => nodes.includes(node)))
  );
}

/**
 * Unlike an image, an existing template cannot be built elsewhere. Outside shared storage, Proxmox copies it by a
 * clone on its own node and a migration, which needs room on both nodes, and reaches ZFS only from ZFS.
 */
function canReach({ node, storage }: ExistingTemplate, target: NodeShape, { nodes }: ClusterShape): boolean {
  if (node === target.name) return true;
  if (target.full === 'at-setup') return false;
  if (isShared(storage) && target.storages.some((id) => id === storage)) return true;
  if (nodes.some(({ name, full }) => name === node && full === 'at-setup')) return false;
  return target.guestStorage !== 'local-zfs' || storage === 'local-zfs';
}
