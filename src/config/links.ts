import { basename } from 'node:path';
import { z } from 'zod';
import { suggest } from '../lib/did-you-mean.ts';
import { readFileContent } from './clusters-file.ts';
import type { ClusterConfig } from './config.ts';
import type { ConfigFault } from './config-error.ts';
import type { Environment } from './environment.ts';
import { describeIssues } from './issues.ts';
import { linkEntrySchema, type LinkEntry } from './link-entry.ts';
import type { LinkConfig } from './link.ts';
import { listPlaces, type Place } from './places.ts';
import { nameLinkSecret } from './secret-sources.ts';
import { Secret } from './secret.ts';

/** What links are read from, and where faults go. */
interface LinkReading {
  readonly file: string;
  readonly environment: Environment;
  readonly clusters: readonly ClusterConfig[];
  /** Clusters may be missing there because something is wrong with their entries. */
  readonly isCut: boolean;
  /** Checks what each link says of templates, times and limits, and fills in what is left out. */
  readonly rules: z.ZodObject | undefined;
  readonly faults: ConfigFault[];
}

const withLinks = z.object({ links: z.unknown() });
const ends = z.looseObject({ from: z.string(), to: z.string() });

/** Reads what a clusters file of the form `{ clusters: […], links: […] }` says of links. */
export function readLinks(reading: LinkReading): readonly LinkConfig[] {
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
  const { data } = ends.safeParse(raw);
  if (!data || 'token' in data) return raw;
  const token = environment[nameLinkSecret(data)];
  return token ? { ...data, token } : raw;
}

type Placed = LinkReading & { readonly place: (key: string) => string };

function readLink(raw: unknown, reading: Placed): LinkConfig | undefined {
  const { faults, place, rules } = reading;
  const schema = rules ? linkEntrySchema.extend(rules.shape) : linkEntrySchema.loose();
  const result = schema.safeParse(raw);
  if (!result.success) {
    faults.push(...describeIssues(result.error, { schema, where: place }));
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
  const access = { from, to, token: new Secret(token), fingerprint, entries: listEntries(entry, target) };
  return { ...access, rules: dropAccess(result.data) };
}

/** An entry's keys that say nothing of the way. */
function dropAccess(entry: object): unknown {
  return Object.fromEntries(Object.entries(entry).filter(([key]) => !(key in linkEntrySchema.shape)));
}

function findCluster(end: 'from' | 'to', link: LinkEntry, reading: Placed): ClusterConfig | undefined {
  const { clusters, faults, place } = reading;
  const cluster = clusters.find(({ id }) => id === link[end]);
  const ids = clusters.map(({ id }) => id);
  // One whose own entry is wrong is told there.
  if (!cluster && !reading.isCut)
    faults.push({ where: place(end), message: `names no cluster of this file${suggest(link[end], ids)}` });
  return cluster;
}

/** The source's nodes know no fingerprints of ours: they are told the one of the certificate that they will see. */
function chooseFingerprint(
  { fingerprint }: LinkEntry,
  { tls, id }: ClusterConfig,
  { faults, place }: Placed,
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

function listEntries(entry: LinkEntry['entry'], target: ClusterConfig): readonly Place[] {
  if (entry !== undefined) return listPlaces({ host: entry, port: undefined });
  return [{ host: target.host, port: target.port }, ...(target.alternatives ?? [])];
}
