/** The names of aliases, and what the evaluation says about them. The rules are in `alias-rules.ts`. */
import { z } from 'zod';
import type { Reason } from '../../domain/reason.ts';
import { sanitizeGuestName } from './policy/replica-name.ts';

/** The channel that automatically follows the newest version, and so needs no confirmation. */
export const latestChannel = 'latest';

/** The part of a family's definition that determines its aliases and channel tags. */
export const aliasRulesSchema = z.object({
  name: z.string(),
  aliases: z.record(z.string(), z.string()).optional(),
  source: z.object({ cluster: z.string() }).optional(),
  originals: z.object({ clusters: z.array(z.string()).optional() }).optional(),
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
export function isAtHome({ homeClusters }: { homeClusters?: readonly string[] }, clusterId: string): boolean {
  return homeClusters?.includes(clusterId) ?? true;
}

/** Returns the name that the holder of an alias has on a node. */
export function expandAlias(alias: string, node: string): string {
  return alias.replaceAll('<node>', node);
}

/** The replicas of one original that the aliases of its family need. */
export interface AliasDemand {
  /** The number of aliases. Each needs a template of its own. */
  readonly count: number;
  /** The number of replicas on the original's node, where a user's original carries none. If 0, they are removed. */
  readonly ownNode: number;
  /** Whether each node needs replicas even on shared storage, because an alias contains `<node>`. */
  readonly everyNode: boolean;
  /** Whether further replicas stay, because an alias may return to them. */
  readonly keepsReplicas?: true;
}

/** What an alias serves on a node that has it or should have it. */
export interface AliasPlacement {
  readonly family: string;
  readonly channel: string;
  /** The name to clone on the node. */
  readonly name: string;
  readonly node: string;
  /** The version that the channel points to. Undefined while the channel is empty. */
  readonly wanted: string | undefined;
  /** The template that has the name and may be cloned. `version` is undefined if it belongs to none. */
  readonly holder: { vmid: number; versionId: number | null; version: string | undefined } | undefined;
  /** Whether the holder is an up-to-date template of the channel's version. */
  readonly isCurrent: boolean;
  /** Whether the node has a template that only has to be renamed to take over. */
  readonly hasSuccessor: boolean;
  /** Why the alias is not current, if that will not change by itself. */
  readonly obstacle: Reason | undefined;
}
