/** Converts the names of originals, which commands take in place of VMIDs. */
import { didYouMean } from '../../lib/suggestions.ts';
import { toSingleLine } from '../../telemetry/printable.ts';
import { collectPages, type ApiClient } from '../api/client.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { TemplateReference } from '../arguments.ts';
import { CommandFailed, UsageError } from '../errors.ts';
import { scanClusters } from './clusters/scan.ts';

interface Search {
  readonly cluster: string | undefined;
  /** Whether to scan before looking up a name, so that it means a build that has only just finished. */
  readonly scan?: boolean;
  /** Whether a name may mean a deleted original. Set only by commands that change nothing. */
  readonly includeDeleted?: boolean;
}

const originalsDocument = graphql(`
  query ($name: String!, $clusterId: String) {
    currentOriginals(name: $name, clusterId: $clusterId) {
      handMadeVmids
      original {
        clusterId
        vmid
        node
        pool
        kind
        state
        sourceClusterId
      }
    }
  }
`);

const namesDocument = graphql(`
  query ($after: String) {
    templates(
      where: { isReplica: { eq: false }, isClassTemplate: { eq: false } }
      first: 100
      after: $after
    ) {
      nodes {
        name
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

type NamedOriginal = ResultOf<typeof originalsDocument>['currentOriginals'][number];

/**
 * Returns the VMID that a reference means. A name also selects its cluster, because the same VMID is another template
 * elsewhere. A VMID is returned unchecked.
 *
 * @throws {CommandFailed} `TEMPLATE_NOT_FOUND`, `NAME_AMBIGUOUS` or `CLUSTER_NOT_FOUND`.
 */
export async function resolveOriginal(api: ApiClient, reference: TemplateReference, search: Search) {
  if (typeof reference === 'number') return { clusterId: search.cluster, vmid: reference };
  if (search.scan) await scanClusters(api, search.cluster);
  const { original } = await findByName(api, reference, search);
  return { clusterId: original.clusterId ?? undefined, vmid: original.vmid };
}

/**
 * Like `resolveOriginal`, for an optional list. A name includes the copies of its original that were made by hand.
 *
 * @throws {UsageError} If the names are in different clusters.
 */
export async function resolveOriginals(
  api: ApiClient,
  references: readonly TemplateReference[] | undefined,
  search: Search,
): Promise<{ clusterId: string | undefined; vmids: number[] | undefined }> {
  if (!references?.length) return { clusterId: search.cluster, vmids: undefined };
  const names = references.filter((reference) => typeof reference === 'string');
  if (search.scan && names.length > 0) await scanClusters(api, search.cluster);
  const named: NamedOriginal[] = [];
  for (const name of names) named.push(await findByName(api, name, search));
  const clusterIds = [...new Set(named.flatMap(({ original }) => original.clusterId ?? []))];
  if (clusterIds.length > 1)
    throw new UsageError(
      `These templates are in different clusters (${clusterIds.join(', ')}). Run the command once for each cluster.`,
    );
  const vmids = [
    ...references.filter((reference) => typeof reference === 'number'),
    ...named.flatMap(({ original, handMadeVmids }) => [original.vmid, ...handMadeVmids]),
  ];
  return { clusterId: clusterIds[0] ?? search.cluster, vmids };
}

const imagesDocument = graphql(`
  query ($clusterId: String!, $name: String!) {
    keptImages(clusterId: $clusterId, name: $name) {
      name
    }
  }
`);

/** Returns whether a name means only deleted originals. If their VMIDs were reused, only their copies know the name. */
export async function isDeletedName(api: ApiClient, clusterId: string, name: string): Promise<boolean> {
  const { currentOriginals } = await api.request(originalsDocument, { name, clusterId });
  if (currentOriginals.length === 0) return hasKeptImages(api, clusterId, name);
  return currentOriginals.every(({ original }) => original.state === 'MISSING');
}

/** Lists the originals and link copies that a name means in a cluster, except deleted ones. */
export async function listExisting(api: ApiClient, clusterId: string, name: string) {
  const { currentOriginals } = await api.request(originalsDocument, { name, clusterId });
  return currentOriginals.map(({ original }) => original).filter(({ state }) => state !== 'MISSING');
}

export async function hasKeptImages(api: ApiClient, clusterId: string, name: string): Promise<boolean> {
  return (await api.request(imagesDocument, { clusterId, name })).keptImages.length > 0;
}

async function findByName(
  api: ApiClient,
  name: string,
  { cluster, includeDeleted }: Search,
): Promise<NamedOriginal> {
  const found = await api.request(originalsDocument, { name, clusterId: cluster });
  const currentOriginals = preferSources(found.currentOriginals);
  const [first, second] = currentOriginals;
  if (!first) {
    const where = cluster === undefined ? '' : ` in ${cluster}`;
    const advice = await suggestOriginal(api, name);
    throw new CommandFailed('TEMPLATE_NOT_FOUND', `No current original${where} is named "${name}"${advice}`);
  }
  if (!includeDeleted && currentOriginals.every(({ original }) => original.state === 'MISSING')) {
    const vmids = currentOriginals.map(({ original }) => original.vmid).join(', ');
    throw new CommandFailed('TEMPLATE_NOT_FOUND', `The original ${name} (${vmids}) was deleted.`).suggest(
      'template-hub status',
    );
  }
  if (second) throw new CommandFailed('NAME_AMBIGUOUS', describeChoices(name, currentOriginals));
  return first;
}

/** Omits each link copy whose source cluster has an original with the same name. */
function preferSources(named: readonly NamedOriginal[]): NamedOriginal[] {
  const own = named.filter(({ original }) => original.sourceClusterId === null);
  const sources = new Set(own.flatMap(({ original }) => original.clusterId ?? []));
  return named.filter(({ original }) => !sources.has(original.sourceClusterId ?? ''));
}

/** Returns the end of a sentence about an unknown name: a similar name, or else where to find the names. */
export async function suggestOriginal(api: ApiClient, name: string): Promise<string> {
  const rows = await collectPages(async (after) => (await api.request(namesDocument, { after })).templates);
  const others = rows.map((row) => row.name).filter((other) => other !== name);
  return didYouMean(name, others) || '. See: template-hub template list';
}

function describeChoices(name: string, choices: readonly NamedOriginal[]): string {
  const lines = choices.map(({ original: { clusterId, vmid, node, pool, kind, state } }) => {
    const facts = [
      kind === 'LXC' ? 'container' : 'VM',
      clusterId && `cluster ${clusterId}`,
      node && `node ${node}`,
      pool && `pool ${pool}`,
      state === 'MISSING' && 'deleted',
    ];
    return `  ${vmid}: ${toSingleLine(facts.filter(Boolean).join(', '))}`;
  });
  const hasClusters = new Set(choices.map(({ original }) => original.clusterId)).size > 1;
  const advice = hasClusters ? 'Select a cluster with --cluster.' : 'Give the VMID instead.';
  return [`Several originals are named "${name}":`, ...lines, advice].join('\n');
}
