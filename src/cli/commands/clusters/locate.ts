/** Chooses the cluster of a command: `--cluster` is not needed if only one cluster has the name or VMID. */
import { parseLookupName } from '../../../domain/lookup-name.ts';
import type { ApiClient } from '../../api/client.ts';
import { graphql } from '../../api/graphql.ts';
import type { TemplateReference } from '../../arguments.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { hasKeptImages, listExisting, suggestOriginal } from '../originals.ts';
import { scanClusters } from './scan.ts';
import { listClusters, selectCluster } from './view.ts';

export const clusterOption = [
  '--cluster <id>',
  'cluster ID (default: the only one with the name or VMID)',
] as const;

/** Returns whether a cluster has what a name or VMID means to a command. */
type Probe = (api: ApiClient, clusterId: string, reference: TemplateReference) => Promise<boolean>;

interface Search {
  /** The value of `--cluster`. */
  readonly cluster: string | undefined;
  /** Defaults to `hasTemplate`. */
  readonly has?: Probe;
  /** Whether to scan before choosing, so that a template that has only just appeared counts. */
  readonly scan?: boolean;
}

/**
 * Returns the ID of the specified cluster, of the only configured one, or of the only one that has all the references.
 * A cluster that is unreachable counts with its last scan.
 *
 * @throws {CommandFailed} `TEMPLATE_NOT_FOUND`, `NAME_AMBIGUOUS`, `CLUSTER_NOT_FOUND` or `NO_CLUSTERS`.
 * @throws {UsageError} If several clusters have the VMIDs, or if there are several clusters and no references.
 */
export async function locateCluster(
  api: ApiClient,
  references: readonly TemplateReference[],
  { cluster, has = hasTemplate, scan }: Search,
): Promise<string> {
  const clusters = cluster === undefined && references.length > 0 ? await listClusters(api) : [];
  if (clusters.length <= 1) return (await selectCluster(api, cluster)).clusterId;
  if (scan) await scanClusters(api);
  const found: string[] = [];
  for (const { clusterId } of clusters) {
    const answers = await Promise.all(references.map((reference) => has(api, clusterId, reference)));
    if (answers.every(Boolean)) found.push(clusterId);
  }
  const [first, second] = found;
  if (first === undefined)
    throw new CommandFailed('TEMPLATE_NOT_FOUND', await describeAbsence(api, references));
  if (second === undefined) return first;
  const message = `Several clusters have ${references.join(', ')}. Select one with --cluster: ${found.join(', ')}.`;
  const hasName = references.some((reference) => typeof reference === 'string');
  throw hasName ? new CommandFailed('NAME_AMBIGUOUS', message) : new UsageError(message);
}

export function ignoreNotFound(error: unknown): undefined {
  if (error instanceof CommandFailed && error.code === 'TEMPLATE_NOT_FOUND') return undefined;
  throw error;
}

async function describeAbsence(api: ApiClient, references: readonly TemplateReference[]): Promise<string> {
  const list = references.join(', ');
  return references.length > 1
    ? `No cluster has all of ${list}. Check them, or run the command once for each cluster.`
    : `No cluster has ${list}${await suggestOriginal(api, list)}`;
}

const templatesDocument = graphql(`
  query ($where: TemplateWhere) {
    templates(where: $where, first: 1) {
      nodes {
        vmid
      }
    }
  }
`);

/** Finds any template with the VMID, or an original with the name. Deleted ones do not count. */
const hasTemplate: Probe = async (api, clusterId, reference) => {
  if (typeof reference === 'string') return (await listExisting(api, clusterId, reference)).length > 0;
  const where = { clusterId: { eq: clusterId }, vmid: { eq: reference } };
  return (await api.request(templatesDocument, { where })).templates.nodes.length > 0;
};

/** Also finds a deleted original, for as long as copies of it remain. */
export const hasTemplateOrCopies: Probe = async (api, clusterId, reference) => {
  if (await hasTemplate(api, clusterId, reference)) return true;
  if (typeof reference === 'string') return hasKeptImages(api, clusterId, reference);
  const where = { clusterId: { eq: clusterId }, isReplica: { eq: true }, sourceVmid: { eq: reference } };
  return (await api.request(templatesDocument, { where })).templates.nodes.length > 0;
};

/** Like `hasTemplateOrCopies` for a name, but ignores link copies. Only their source cluster keeps their images. */
export const hasOwnImage: Probe = async (api, clusterId, reference) => {
  const name = String(reference);
  const originals = await listExisting(api, clusterId, name);
  return originals.some((row) => row.sourceClusterId === null) || hasKeptImages(api, clusterId, name);
};

const lookupDocument = graphql(`
  query ($clusterId: String!, $name: String!, $channel: String!) {
    resolveTemplate(clusterId: $clusterId, name: $name, channel: $channel) {
      reasonCode
    }
  }
`);

/** Finds what a lookup finds for `name` or `name@channel`, even if it cannot be cloned at the moment. */
export const hasLookupResult: Probe = async (api, clusterId, reference) => {
  const { name, channel } = parseLookupName(String(reference));
  const { reasonCode } = (await api.request(lookupDocument, { clusterId, name, channel })).resolveTemplate;
  return reasonCode === null || reasonCode === 'NOT_CLONEABLE' || reasonCode === 'NAME_AMBIGUOUS';
};
