/**
 * Types and helpers for aliases. An alias is a fixed template name, such as `debian`, that follows a channel of a
 * family from version to version. The rules that assign aliases are in `rules.ts` and `../names.ts`.
 */
import { z } from 'zod';
import type { Reason } from '../../../domain/reason.ts';
import { sanitizeGuestName } from '../policy/replica-name.ts';

/** The channel that automatically follows the newest version, and so needs no confirmation. */
export const latestChannel = 'latest';

/** The part of a family's definition that determines its aliases and channel tags. */
export const aliasRulesSchema = z.object({
  name: z.string(),
  aliases: z.record(z.string(), z.string()).optional(),
  source: z.object({ cluster: z.string() }).optional(),
  originals: z
    .object({ names: z.array(z.string()).default([]), clusters: z.array(z.string()).optional() })
    .optional(),
  channels: z.unknown().optional(),
  keep: z.record(z.string(), z.unknown()).optional(),
});

/** Returns the alias of each channel. A cloud image family uses its own name for `latest` by default. */
export function listAliases({
  name,
  aliases,
  source,
}: z.output<typeof aliasRulesSchema>): Record<string, string> {
  return aliases ?? (source ? { latest: sanitizeGuestName(name) } : {});
}

/** Returns whether a family's originals are made in a cluster, so that it needs no link to get there. */
export function isHomeCluster(
  { homeClusters }: { homeClusters?: readonly string[] },
  clusterId: string,
): boolean {
  return homeClusters?.includes(clusterId) ?? true;
}

/** Returns the template name for an alias on a node. For example, `debian-<node>` becomes `debian-pve3` on pve3. */
export function expandAlias(alias: string, node: string): string {
  return alias.replaceAll('<node>', node);
}

/** Returns false if an alias cannot expand to a name, whatever the nodes are called. */
export function mayExpandTo(alias: string, name: string): boolean {
  const [prefix = '', ...rest] = alias.split('<node>');
  const suffix = rest.at(-1);
  return suffix === undefined ? alias === name : name.startsWith(prefix) && name.endsWith(suffix);
}

/** The replicas of one original that the aliases of its family need. */
export interface AliasDemand {
  /**
   * The number of aliases of the original's version. A template has only one name, so each needs its own template.
   */
  readonly count: number;
  /**
   * The number of replicas needed on the original's own node. A user's original is never renamed, so replicas
   * beside it take its aliases. If the number is 0, replicas on that node are surplus.
   */
  readonly ownNode: number;
  /** Whether each node needs replicas even on shared storage, because an alias contains `<node>`. */
  readonly everyNode: boolean;
  /** Whether replicas beyond the needed number are kept, because a channel may move back to this version. */
  readonly keepsReplicas?: true;
}

/** The state of an alias on one node that has the alias or should have it. */
export interface AliasPlacement {
  readonly family: string;
  readonly channel: string;
  /** The name to clone on the node. */
  readonly name: string;
  readonly node: string;
  /** The version that the channel points to. Undefined while the channel is empty. */
  readonly wanted: string | undefined;
  /** The template that has the name and may be cloned. `version` is undefined if the template has no version. */
  readonly holder: { vmid: number; versionId: number | null; version: string | undefined } | undefined;
  /** Whether the holder is an up-to-date template of the channel's version. */
  readonly isCurrent: boolean;
  /** Whether the node has a template that only has to be renamed to take over. */
  readonly hasSuccessor: boolean;
  /**
   * Why the alias is not current. Set only if the cause needs action, and not if a copy or rename is just pending.
   */
  readonly blocker: Reason | undefined;
}
