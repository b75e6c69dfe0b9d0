/** The part of the setup that gives a new cluster its ID. */
import { clusterEntrySchema } from '../../../config/cluster-entry.ts';
import type { ClusterConfig } from '../../../config/config.ts';
import { clusterSecretVariables } from '../../../config/secret-sources.ts';
import { withDiagnosticClient } from '../../../features/doctor/index.ts';
import { getClusterStatus } from '../../../proxmox/endpoints/cluster.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { promptText, type SetupContext } from './prompts.ts';

export const takenIdMessage =
  'is already in the clusters file; choose another ID, or edit "host" in that entry if this is the same cluster';

type Entries = readonly Pick<ClusterConfig, 'id'>[];

interface Proposal {
  readonly id: string;
  /** Whether another entry has the cluster's name, so that `id` has a number. */
  readonly isTaken: boolean;
}

/** Leaves room for a number within the 50 characters of an ID. */
const maxNameLength = 45;

/** Turns a name or address into a free ID. IDs that would share a secret variable, such as `Lab` and `lab`, conflict. */
export function deriveId(name: string, existing: Entries): Proposal {
  const wanted = name
    .replaceAll(/[^\w.-]+/g, '-')
    .replace(/^[_.-]+/, '')
    .slice(0, maxNameLength);
  const taken = new Set(existing.map(({ id }) => clusterSecretVariables(id).token));
  let id = wanted;
  for (let number = 2; taken.has(clusterSecretVariables(id).token); number += 1) id = `${wanted}-${number}`;
  return { id, isTaken: id !== wanted };
}

/**
 * Proposes `--id`, or else the name of the Proxmox cluster or standalone node. The host stands in as long as the
 * token cannot read that name.
 */
export async function proposeId(
  context: SetupContext,
  existing: Entries,
  { host, connect }: { host: string; connect: (id: string) => { cluster: ClusterConfig } },
): Promise<Proposal> {
  const { options, signal } = context;
  if (options.id !== undefined) return { id: options.id, isTaken: false };
  const status = await withDiagnosticClient(connect(deriveId(host, existing).id).cluster, context, (client) =>
    ignoreProxmoxError(getClusterStatus(client, { signal })),
  );
  return deriveId(status?.name ?? status?.members[0]?.name ?? host, existing);
}

/** Checks `--id`, or asks for an ID because the cluster's name is taken. @throws {UsageError} */
export function promptId(context: SetupContext, existing: Entries, defaultValue?: string): Promise<string> {
  return promptText(context, {
    message: 'Another cluster has this name. Cluster ID for commands and URLs',
    option: '--id',
    provided: context.options.id,
    defaultValue,
    schema: clusterEntrySchema.shape.id.refine(
      (id) => existing.every((entry) => entry.id !== id),
      takenIdMessage,
    ),
  });
}
