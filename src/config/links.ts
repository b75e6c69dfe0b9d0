import { z } from 'zod';
import { listEndpoints, type NodeEndpoint } from '../lib/endpoint.ts';
import { didYouMean } from '../lib/suggestions.ts';
import { clusterEntrySchema, listNodeEndpoints } from './cluster-entry.ts';
import { readSection, type ClustersFile } from './clusters-file.ts';
import type { ClusterConfig, LinkConfig } from './config.ts';
import type { Environment } from './environment.ts';
import type { ConfigIssue } from './errors.ts';
import { locateWithin, type Locate } from './locations.ts';
import { linkSecretVariable } from './secret-sources.ts';
import { Secret } from './secret.ts';
import { validate } from './validation.ts';

const { id, host, token, fingerprint } = clusterEntrySchema.shape;

const noPassword = z.undefined({
  error:
    'is not supported, because link credentials are sent to the source cluster. Create an API token on the target and set "token" (see docs/guides/cross-cluster-replication.md)',
});

/** The connection fields of a `links` entry. Replication rules have a separate schema. */
export const linkEntrySchema = z.strictObject({
  from: id,
  to: id,
  token: token.unwrap(),
  user: noPassword.optional(),
  password: noPassword.optional(),
  fingerprint,
  endpoints: host.optional(),
});

export type LinkEntry = z.output<typeof linkEntrySchema>;

interface LinksContext {
  readonly file: ClustersFile;
  readonly environment: Environment;
  readonly clusters: readonly ClusterConfig[];
  /** Whether earlier validation found configuration errors, in which case `clusters` may be incomplete. */
  readonly hasEarlierIssues: boolean;
  /** Schema for each link's template selection, schedule and limits. */
  readonly rules: z.ZodObject | undefined;
  readonly issues: ConfigIssue[];
}

const withClusterIds = z.looseObject({ from: z.string(), to: z.string() });

/** Reads and validates the `links` section of the clusters file. */
export function readLinks(context: LinksContext): readonly LinkConfig[] {
  const { file, issues } = context;
  const links = readSection(file, 'links', issues);
  const seen = new Set<string>();
  return links.flatMap((raw, index) => {
    const locate = locateWithin(file.where, 'links', index);
    const link = readLink(addToken(raw, context.environment), { ...context, locate });
    if (link === undefined) return [];
    const pair = `${link.from} → ${link.to}`;
    if (seen.has(pair))
      issues.push({ where: locate(), message: 'must differ from the other links in "from" or "to"' });
    seen.add(pair);
    return [link];
  });
}

/** Fills in a link's missing API token from the environment. */
function addToken(raw: unknown, environment: Environment): unknown {
  const { data } = withClusterIds.safeParse(raw);
  if (!data || 'token' in data) return raw;
  const token = environment[linkSecretVariable(data)];
  return token ? { ...data, token } : raw;
}

type LinkEntryContext = LinksContext & { readonly locate: Locate };

function readLink(raw: unknown, context: LinkEntryContext): LinkConfig | undefined {
  const { issues, locate, rules } = context;
  const schema = rules ? linkEntrySchema.extend(rules.shape) : linkEntrySchema.loose();
  const result = validate(schema, raw, { where: locate, issues });
  if (!result.success) return undefined;
  const before = issues.length;
  const link = linkEntrySchema.strip().parse(raw);
  const [, target] = [findCluster('from', link, context), findCluster('to', link, context)];
  if (link.from === link.to)
    issues.push({
      where: locate('to'),
      message: 'must differ from the source cluster; use a policy to replicate within a cluster',
    });
  if (target === undefined || issues.length > before) return undefined;
  const fingerprint = chooseFingerprint(link, target, context);
  if (issues.length > before) return undefined;
  const { from, to, token, endpoints } = link;
  const access = {
    from,
    to,
    token: new Secret(token),
    fingerprint,
    endpoints: listLinkEndpoints(endpoints, target),
  };
  return { ...access, rules: omitConnectionKeys(result.data) };
}

function omitConnectionKeys(entry: object): unknown {
  return Object.fromEntries(Object.entries(entry).filter(([key]) => !(key in linkEntrySchema.shape)));
}

function findCluster(
  end: 'from' | 'to',
  link: LinkEntry,
  context: LinkEntryContext,
): ClusterConfig | undefined {
  const { clusters, issues, locate } = context;
  const cluster = clusters.find(({ id }) => id === link[end]);
  const ids = clusters.map(({ id }) => id);
  // An invalid cluster entry has already been reported.
  if (!cluster && !context.hasEarlierIssues)
    issues.push({ where: locate(end), message: `is not a configured cluster${didYouMean(link[end], ids)}` });
  return cluster;
}

/**
 * Selects the fingerprints that a link's source nodes use to verify the target cluster's certificates. The
 * source nodes connect directly, so Template Hub's own TLS settings do not apply.
 */
function chooseFingerprint(
  { fingerprint }: LinkEntry,
  { tls, id }: ClusterConfig,
  { issues, locate }: LinkEntryContext,
): LinkConfig['fingerprint'] {
  if (fingerprint !== undefined) return fingerprint;
  if (tls.mode === 'fingerprint') return tls.sha256;
  if (tls.mode === 'system') return undefined;
  const message = `is required because cluster ${id} has no pinned fingerprint. Get the SHA-256 fingerprint of each target node with: pvenode cert info`;
  issues.push({ where: locate('fingerprint'), message });
  return undefined;
}

function listLinkEndpoints(
  endpoints: LinkEntry['endpoints'],
  target: ClusterConfig,
): readonly NodeEndpoint[] {
  if (endpoints !== undefined) return listNodeEndpoints({ host: endpoints, port: undefined });
  return listEndpoints(target);
}
