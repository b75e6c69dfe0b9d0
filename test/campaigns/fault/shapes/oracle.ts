/** Judges a clone by what the generator knows, what the simulator did and what Template Hub printed. */
import { z } from 'zod';
import type { NodeShape } from './shape.ts';

export const violationKinds = ['wrong_image', 'unusable', 'silent'] as const;
export type ViolationKind = (typeof violationKinds)[number];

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

/** The problem of a taken name lists the node of the user's guest, and says nothing about that node's template. */
function isAboutMissingCopy({ severity, code }: Problem): boolean {
  return severity !== 'INFO' && code !== 'ALIAS_TAKEN';
}

/** Returns whether a warning or an error names the node. Failover, a taken name and the user's own templates do not count. */
function warnsAbout(setup: string, node: string): boolean {
  const mention = new RegExp(`(?<![\\w@/-])${node}(?![\\w-])`);
  return setup
    .split('\n')
    .some(
      (line) =>
        /^ *[!✗] (?!Not in the plan|Not added for failover|The name )/.test(line) && mention.test(line),
    );
}
