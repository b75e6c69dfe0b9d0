import { basename } from 'node:path';
import { z } from 'zod';
import { didYouMean } from '../lib/suggestions.ts';
import { clusterEntrySchema, listNodeEndpoints, type NodeEndpoint } from './cluster-entry.ts';
import { readFileContent } from './clusters-file.ts';
import type { ClusterConfig, LinkConfig } from './config.ts';
import type { Environment } from './environment.ts';
import { toConfigIssues, type ConfigFault } from './errors.ts';
import { linkSecretVariable } from './secret-sources.ts';
import { Secret } from './secret.ts';

const { id, host, token, fingerprint } = clusterEntrySchema.shape;

const noPassword = z.undefined({
  error:
    'is never used by a link: the source cluster would be told it. Make an API token at the target (docs/links.md) and give it as "token"',
});

/** One entry of the clusters file's `links`, without what says which templates go over it and how. */
export const linkEntrySchema = z.strictObject({
  from: id,
  to: id,
  token: token.unwrap(),
  user: noPassword.optional(),
  password: noPassword.optional(),
  fingerprint: fingerprint
    .unwrap()
    .refine((one) => typeof one === 'string', 'must be one: that of the node that is entered')
    .transform(String)
    .optional(),
  entry: host.optional(),
});

export type LinkEntry = z.output<typeof linkEntrySchema>;

/** What links are read from, and where faults go. */
interface LinksContext {
  readonly file: string;
  readonly environment: Environment;
  readonly clusters: readonly ClusterConfig[];
  /** Clusters may be missing there because something is wrong with their entries. */
  readonly hasEarlierIssues: boolean;
  /** Checks what each link says of templates, times and limits, and fills in what is left out. */
  readonly rules: z.ZodObject | undefined;
  readonly faults: ConfigFault[];
}

const withLinks = z.object({ links: z.unknown() });
const withClusterIds = z.looseObject({ from: z.string(), to: z.string() });

/** Reads what a clusters file of the form `{ clusters: […], links: […] }` says of links. */
export function readLinks(reading: LinksContext): readonly LinkConfig[] {
  const { file, faults } = reading;
  // What is wrong with the file itself was told when its clusters were read.
  const { links } = withLinks.safeParse(readFileContent({ file, required: false }, [])).data ?? {};
  if (links === undefined || links === null) return [];
  const where = `${basename(file)}: links`;
  const list = z.array(z.unknown()).safeParse(links);
  if (!list.success) {
    faults.push({ where, message: 'must be a list: [{"from": …, "to": …, "token": …}, …]' });
    return [];
  }
  const known = new Set<string>();
  return list.data.flatMap((raw, index) => {
    const place = (key: string) => `${where}[${index}]${key ? `.${key}` : ''}`;
    const link = readLink(addToken(raw, reading.environment), { ...reading, place });
    if (link === undefined) return [];
    const pair = `${link.from} → ${link.to}`;
    if (known.has(pair)) faults.push({ where: place(''), message: `another link leads ${pair}` });
    known.add(pair);
    return [link];
  });
}

/** A link with its token from the environment, where it holds none. */
function addToken(raw: unknown, environment: Environment): unknown {
  const { data } = withClusterIds.safeParse(raw);
  if (!data || 'token' in data) return raw;
  const token = environment[linkSecretVariable(data)];
  return token ? { ...data, token } : raw;
}

type LinkEntryContext = LinksContext & { readonly place: (key: string) => string };

function readLink(raw: unknown, reading: LinkEntryContext): LinkConfig | undefined {
  const { faults, place, rules } = reading;
  const schema = rules ? linkEntrySchema.extend(rules.shape) : linkEntrySchema.loose();
  const result = schema.safeParse(raw);
  if (!result.success) {
    faults.push(...toConfigIssues(result.error, { schema, where: place }));
    return undefined;
  }
  const before = faults.length;
  const link = linkEntrySchema.strip().parse(raw);
  const [, target] = [findCluster('from', link, reading), findCluster('to', link, reading)];
  if (link.from === link.to)
    faults.push({ where: place('to'), message: 'is the cluster that the link comes from: policies do that' });
  if (target === undefined || faults.length > before) return undefined;
  const fingerprint = chooseFingerprint(link, target, reading);
  if (faults.length > before) return undefined;
  const { from, to, token, entry } = link;
  const access = {
    from,
    to,
    token: new Secret(token),
    fingerprint,
    entries: listLinkEndpoints(entry, target),
  };
  return { ...access, rules: omitConnectionKeys(result.data) };
}

/** An entry's keys that say nothing of the way. */
function omitConnectionKeys(entry: object): unknown {
  return Object.fromEntries(Object.entries(entry).filter(([key]) => !(key in linkEntrySchema.shape)));
}

function findCluster(
  end: 'from' | 'to',
  link: LinkEntry,
  reading: LinkEntryContext,
): ClusterConfig | undefined {
  const { clusters, faults, place } = reading;
  const cluster = clusters.find(({ id }) => id === link[end]);
  const ids = clusters.map(({ id }) => id);
  // One whose own entry is wrong is told there.
  if (!cluster && !reading.hasEarlierIssues)
    faults.push({ where: place(end), message: `names no cluster of this file${didYouMean(link[end], ids)}` });
  return cluster;
}

/** The source's nodes know no fingerprints of ours: they are told the one of the certificate that they will see. */
function chooseFingerprint(
  { fingerprint }: LinkEntry,
  { tls, id }: ClusterConfig,
  { faults, place }: LinkEntryContext,
): string | undefined {
  if (fingerprint !== undefined) return fingerprint;
  if (tls.mode === 'fingerprint' && typeof tls.sha256 === 'string') return tls.sha256;
  if (tls.mode === 'system') return undefined;
  const why =
    tls.mode === 'fingerprint' ? `cluster ${id} has several` : `the entry of cluster ${id} names none`;
  const message = `is needed: ${why}. It is the SHA-256 fingerprint of the target node's certificate: pvenode cert info`;
  faults.push({ where: place('fingerprint'), message });
  return undefined;
}

function listLinkEndpoints(entry: LinkEntry['entry'], target: ClusterConfig): readonly NodeEndpoint[] {
  if (entry !== undefined) return listNodeEndpoints({ host: entry, port: undefined });
  return [{ host: target.host, port: target.port }, ...(target.alternatives ?? [])];
}
