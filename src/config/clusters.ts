import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { z } from 'zod';
import { formatEndpoint } from '../lib/endpoint.ts';
import { describeError, HubError } from '../lib/hub-error.ts';
import { findSimilar, didYouMean } from '../lib/suggestions.ts';
import {
  clusterEntryKeys,
  clusterEntrySchema,
  findPortConflict,
  listNodeEndpoints,
  type ClusterEntry,
} from './cluster-entry.ts';
import type { ClusterConfig, TlsTrust } from './config.ts';
import type { Environment } from './environment.ts';
import { toConfigIssues, type ConfigFault } from './errors.ts';
import { Secret } from './secret.ts';
import { readTextFile } from './text-file.ts';

/** Bytes of a file of certificates. */
const maxCertificateBytes = 1_000_000;

/** Letters in which a key may differ from one of ours and still be shown. */
const maxTypoDistance = 2;

/** What reading an entry needs beside it and reports to. */
export interface ClusterEntryContext<Policy> {
  /** Folder that a relative `ca_file` counts from. */
  readonly folder: string;
  /** Checks `replication`; without it the value is passed on as it is. */
  readonly replication?: z.ZodType<Policy>;
  /** Names a key of this entry in messages. */
  readonly where: (key: string) => string;
  readonly faults: ConfigFault[];
  readonly warnings: string[];
  /** Nobody will connect, so nobody needs an account. */
  readonly offline?: boolean;
}

/** Checks one entry of a clusters file; faults and warnings go to the reading, undefined comes back for a bad one. */
export function readCluster<Policy>(
  raw: unknown,
  reading: ClusterEntryContext<Policy>,
): ClusterConfig<Policy> | undefined {
  const before = reading.faults.length;
  const entry = readEntry(raw, reading);
  const policy = readPolicy(raw, reading);
  const tls = chooseTrust(entry, reading);
  if (reading.faults.length > before || !isComplete(entry)) return undefined;
  const [place, ...alternatives] = listNodeEndpoints(entry);
  const { id, user } = entry;
  return {
    id,
    name: entry.name ?? id,
    ...place,
    ...(alternatives.length > 0 && { alternatives }),
    ...(entry.separate && { separate: true }),
    user,
    password: toSecret(entry.password),
    token: toSecret(entry.token),
    tls,
    replication: policy,
  };
}

/** The keys of an entry that are well; what is wrong with the others, or between them, goes to the reading. */
function readEntry<Policy>(raw: unknown, reading: ClusterEntryContext<Policy>): Partial<ClusterEntry> {
  const result = clusterEntrySchema.safeParse(raw);
  const where = reading.where;
  if (!result.success)
    reading.faults.push(...toConfigIssues(result.error, { schema: clusterEntrySchema, where }));
  const written = z.record(z.string(), z.unknown()).safeParse(raw).data;
  if (!written) return {};
  warnOfUnknownKeys(written, reading);
  checkCredentials(written, reading);
  const bad = new Set(result.error?.issues.map((issue) => issue.path[0]));
  const good = Object.entries(written).filter(([key]) => !bad.has(key));
  const entry = clusterEntrySchema.partial().parse(Object.fromEntries(good));
  const contradiction = entry.host && findPortConflict({ host: entry.host, port: entry.port });
  if (contradiction) reading.faults.push({ where: where('port'), message: contradiction });
  return entry;
}

function isComplete(entry: Partial<ClusterEntry>): entry is ClusterEntry {
  return entry.id !== undefined && entry.host !== undefined;
}

function readPolicy<Policy>(raw: unknown, reading: ClusterEntryContext<Policy>): Policy | undefined {
  const written =
    typeof raw === 'object' && raw !== null && 'replication' in raw ? raw.replication : undefined;
  const schema = reading.replication;
  if (written === undefined || written === null || !schema) return undefined;
  const result = schema.safeParse(written);
  if (result.success) return result.data;
  const where = (key: string) => reading.where(key ? `replication.${key}` : 'replication');
  reading.faults.push(...toConfigIssues(result.error, { schema, where }));
  return undefined;
}

type RawEntry = Readonly<Record<string, unknown>>;

function checkCredentials<Policy>(
  written: RawEntry,
  { offline, faults, where }: ClusterEntryContext<Policy>,
): void {
  const { token, user, password } = written;
  if (offline || token || (user && password)) return;
  const message = 'is missing: give "token", or "user" and "password"';
  faults.push({ where: where(user ? 'password' : 'user'), message });
}

/** A key that resembles none of ours is not repeated: it may be a password that slipped out of its place. */
function warnOfUnknownKeys<Policy>(
  written: RawEntry,
  { where, warnings }: ClusterEntryContext<Policy>,
): void {
  for (const [index, key] of Object.keys(written).entries()) {
    if (clusterEntryKeys.includes(key)) continue;
    const isTypingError = findSimilar(key, clusterEntryKeys, maxTypoDistance) !== undefined;
    const place = isTypingError ? where(key) : `${where('')}: key number ${index + 1}`;
    const meant = isTypingError ? didYouMean(key, clusterEntryKeys) : '';
    warnings.push(`${place} is not known and was ignored${meant}`);
  }
}

/** A pinned certificate goes before an authority's file, and both before what `verify_ssl` says. */
function chooseTrust<Policy>(entry: Partial<ClusterEntry>, reading: ClusterEntryContext<Policy>): TlsTrust {
  if (entry.fingerprint) return { mode: 'fingerprint', sha256: entry.fingerprint };
  if (entry.ca_file) return { mode: 'ca', ca: readCaFile(entry.ca_file, reading) };
  if (entry.verify_ssl) return { mode: 'system' };
  const { id = '<id>' } = entry;
  reading.warnings.push(
    `cluster ${id}: verify_ssl is false, so its certificate is NOT checked and its password can be read on the way; pin it: hub cluster pin ${id}`,
  );
  return { mode: 'insecure' };
}

function readCaFile<Policy>(file: string, reading: ClusterEntryContext<Policy>): string {
  try {
    const pem = readTextFile(resolve(reading.folder, file), maxCertificateBytes);
    if (containsCertificates(pem)) return pem;
    reading.faults.push({ where: reading.where('ca_file'), message: `${file} holds no certificate (PEM)` });
  } catch (error) {
    reading.faults.push({ where: reading.where('ca_file'), message: describeFileError(error) });
  }
  return '';
}

/** Of a file that is not there the path is not repeated: it may be a password that slipped in there. */
function describeFileError(error: unknown): string {
  if (error instanceof HubError || !(error instanceof Error && 'code' in error)) return describeError(error);
  const code = String(error.code);
  if (code === 'ENOENT')
    return `${code}: there is no such file (a relative one counts from this file's folder)`;
  return `${code}: the file cannot be read`;
}

/** Whether there is a certificate in a PEM text, and nothing between such marks that is none. */
function containsCertificates(pem: string): boolean {
  const parts = pem.match(/-----BEGIN CERTIFICATE-----[^]*?-----END CERTIFICATE-----/g) ?? [];
  return parts.length > 0 && parts.every(isCertificate);
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0;
  } catch (error) {
    if (error instanceof Error) return false;
    throw error;
  }
}

function toSecret(value: string | undefined): Secret | undefined {
  return value === undefined ? undefined : new Secret(value);
}

const { id: idSchema, host: hostSchema, port: portSchema } = clusterEntrySchema.shape;

/**
 * Entries that name the same cluster, by id or by a place that both ask; whatever else is wrong with them. One host
 * may serve several clusters, on different ports.
 */
export function findDuplicateClusters(
  entries: readonly unknown[],
  nameEntry: (index: number) => string,
): ConfigFault[] {
  const seen = new Map<string, number>();
  return entries.flatMap((entry, index) =>
    [...new Set(listIdentifiers(entry))].flatMap((name): ConfigFault[] => {
      const first = seen.get(name);
      if (first === undefined) seen.set(name, index);
      if (first === undefined || first === index) return [];
      return [{ where: nameEntry(index), message: `has the same ${name} as ${nameEntry(first)}` }];
    }),
  );
}

/** What stands for an entry's cluster alone: its id, and each place that it is asked at. */
function listIdentifiers(entry: unknown): string[] {
  if (typeof entry !== 'object' || entry === null) return [];
  const id = idSchema.safeParse('id' in entry ? entry.id : undefined);
  const host = hostSchema.safeParse('host' in entry ? entry.host : undefined);
  const port = portSchema.safeParse('port' in entry ? entry.port : undefined);
  const places = host.success ? listNodeEndpoints({ host: host.data, port: port.data }) : [];
  return [
    ...(id.success ? [`id "${id.data}"`] : []),
    ...places.map((place) => `host ${formatEndpoint(place).toLowerCase()}`),
  ];
}

/** The variables of the one cluster that needs no file, and the keys of the clusters file they stand for. */
const entryKeysByVariable = {
  PVE_CLUSTER_ID: 'id',
  PVE_CLUSTER_NAME: 'name',
  PVE_HOST: 'host',
  PVE_PORT: 'port',
  PVE_ADMIN_USER: 'user',
  PVE_ADMIN_PASS: 'password',
  PVE_TOKEN: 'token',
  PVE_VERIFY: 'verify_ssl',
  PVE_FINGERPRINT: 'fingerprint',
  PVE_CA_FILE: 'ca_file',
} as const;

export const singleClusterVariables: readonly string[] = Object.keys(entryKeysByVariable);

/** The entry that `PVE_HOST` and its companions describe, in the clusters file's form; undefined without PVE_HOST. */
export function readSingleCluster(environment: Environment): Record<string, string> | undefined {
  if (!environment['PVE_HOST']?.trim()) return undefined;
  const entry: Record<string, string> = { id: 'cluster1' };
  for (const [variable, key] of Object.entries(entryKeysByVariable)) {
    const value = environment[variable];
    if (value?.trim()) entry[key] = value;
  }
  return entry;
}

/** The variable that a key of the entry came from, for messages. */
export function variableForEntryKey(key: string): string {
  return Object.entries(entryKeysByVariable).find(([, name]) => name === key)?.[0] ?? key;
}
