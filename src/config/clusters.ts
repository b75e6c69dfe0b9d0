import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { z } from 'zod';
import { includesTrustedLocation } from '../domain/trust.ts';
import { formatEndpoint, type TlsTrust } from '../lib/endpoint.ts';
import { isAccessDenied } from '../lib/hub-error.ts';
import {
  clusterEntrySchema,
  findPortConflict,
  listNodeEndpoints,
  type ClusterEntry,
} from './cluster-entry.ts';
import type { ClusterConfig } from './config.ts';
import type { Environment } from './environment.ts';
import type { ConfigIssue } from './errors.ts';
import { formatPath, locateWithin, type Locate, type PathPart } from './locations.ts';
import { Secret } from './secret.ts';
import { describeFileError, readTextFile } from './text-file.ts';
import { reportUnknownKeys } from './unknown-keys.ts';
import { validate, type IssueContext } from './validation.ts';

const maxCertificateBytes = 1_000_000;

export interface ClusterEntryContext extends IssueContext {
  /** Base directory for a relative `ca_file`. */
  readonly folder: string;
  /** Schema that validates the `replication` policy. Without a schema, the policy is not validated. */
  readonly replication?: z.ZodType;
  readonly warnings: string[];
  /** Whether offline mode is enabled, in which case credentials are optional. */
  readonly offline?: boolean;
}

/**
 * Validates a cluster entry and adds any issues and warnings to the context. Returns undefined if the entry
 * is invalid.
 */
export function readCluster(raw: unknown, context: ClusterEntryContext): ClusterConfig | undefined {
  const before = context.issues.length;
  const entry = readEntry(raw, context);
  const policy = readPolicy(raw, context);
  const tls = chooseTrust(entry, context);
  const headers = readHeaders(entry, context);
  if (context.issues.length > before || !isComplete(entry)) return undefined;
  const [location, ...alternatives] = listNodeEndpoints(entry);
  const { id, user } = entry;
  return {
    id,
    name: entry.name ?? id,
    ...location,
    ...(alternatives.length > 0 && { alternatives }),
    ...(entry.skip_duplicate_check && { skipDuplicateCheck: true }),
    user,
    password: toSecret(entry.password),
    token: toSecret(entry.token),
    ...(headers && { headers }),
    tls,
    ...(entry.trust && { trust: entry.trust }),
    ...(entry.trusted_copies && { trustedCopies: entry.trusted_copies }),
    ...(entry.teachers && { teachers: entry.teachers }),
    replication: policy,
  };
}

/** Returns the valid fields of a cluster entry and records an issue for each invalid field. */
function readEntry(raw: unknown, context: ClusterEntryContext): Partial<ClusterEntry> {
  const result = validate(clusterEntrySchema, raw, context);
  const where = context.where;
  const input = z.record(z.string(), z.unknown()).safeParse(raw).data;
  if (!input) return {};
  reportUnknownKeys(input, 'cluster', context);
  checkCredentials(input, context);
  const invalidKeys = new Set(result.error?.issues.map((issue) => issue.path[0]));
  const validFields = Object.entries(input).filter(([key]) => !invalidKeys.has(key));
  const entry = clusterEntrySchema.partial().parse(Object.fromEntries(validFields));
  const conflict = entry.host && findPortConflict({ host: entry.host, port: entry.port });
  if (conflict) context.issues.push({ where: where('port'), message: conflict });
  const { trust, teachers } = entry;
  for (const [index, pool] of (teachers?.pools ?? []).entries())
    if (trust && includesTrustedLocation(trust, { pool }))
      context.issues.push({
        where: where('teachers', 'pools', index),
        message: 'must not be a trusted pool',
      });
  return entry;
}

function isComplete(entry: Partial<ClusterEntry>): entry is ClusterEntry {
  return entry.id !== undefined && entry.host !== undefined;
}

function readPolicy(raw: unknown, context: ClusterEntryContext): unknown {
  const input = typeof raw === 'object' && raw !== null && 'replication' in raw ? raw.replication : undefined;
  const schema = context.replication ?? z.unknown();
  if (input === undefined || input === null) return undefined;
  return validate(schema, input, { ...context, where: locateWithin(context.where, 'replication') }).data;
}

/** Wraps the header values as secrets, and reports a header that would replace the Proxmox credentials. */
function readHeaders(
  { headers, token }: Partial<ClusterEntry>,
  { issues, where }: ClusterEntryContext,
): ClusterConfig['headers'] {
  if (headers === undefined) return undefined;
  const reserved = token === undefined ? 'Cookie' : 'Authorization';
  if (reserved.toLowerCase() in headers) {
    const message = `must not set ${reserved}, which carries the Proxmox credentials; configure the proxy to read another header`;
    issues.push({ where: where('headers'), message });
  }
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, new Secret(value)]));
}

type RawEntry = Readonly<Record<string, unknown>>;

function checkCredentials(input: RawEntry, { offline, issues, where }: ClusterEntryContext): void {
  const { token, user, password } = input;
  if (offline || token || (user && password)) return;
  const message = 'is missing; set "token", or both "user" and "password"';
  issues.push({ where: where(user ? 'password' : 'user'), message });
}

/** Selects the TLS mode. The precedence is `fingerprint`, then `ca_file`, then `verify_ssl`. */
function chooseTrust(entry: Partial<ClusterEntry>, context: ClusterEntryContext): TlsTrust {
  if (entry.fingerprint) return { mode: 'fingerprint', sha256: entry.fingerprint };
  if (entry.ca_file) return { mode: 'ca', ca: readCaFile(entry.ca_file, context) };
  if (entry.verify_ssl) return { mode: 'system' };
  const { id = '<id>' } = entry;
  context.warnings.push(
    `cluster ${id}: verify_ssl is false, so the certificate is NOT checked and credentials can be intercepted. Run: template-hub cluster pin ${id}`,
  );
  return { mode: 'insecure' };
}

function readCaFile(file: string, context: ClusterEntryContext): string {
  try {
    const pem = readTextFile(resolve(context.folder, file), maxCertificateBytes);
    if (containsCertificates(pem)) return pem;
    context.issues.push({
      where: context.where('ca_file'),
      message: 'the file does not contain a valid PEM certificate',
    });
  } catch (error) {
    context.issues.push({
      where: context.where('ca_file'),
      message: describeFileError(error),
      isDenied: isAccessDenied(error),
    });
  }
  return '';
}

/** Returns whether PEM data contains at least one certificate and no malformed certificates. */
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
 * Reports cluster entries that share an ID or a host and port. Entries that failed validation are checked
 * too. Two clusters may share a host if their ports differ.
 */
export function findDuplicateClusters(entries: readonly unknown[], where: Locate): ConfigIssue[] {
  const seen = new Map<string, number>();
  return entries.flatMap((entry, index) =>
    [...new Set(listIdentifiers(entry))].flatMap((name): ConfigIssue[] => {
      const first = seen.get(name);
      if (first === undefined) seen.set(name, index);
      if (first === undefined || first === index) return [];
      const [key] = name.split(' ');
      return [{ where: where(index), message: `must not have the same ${key} as ${where(first)}` }];
    }),
  );
}

/** Lists the ID and endpoints of a cluster entry, each as `<key> <value>`. */
function listIdentifiers(entry: unknown): string[] {
  if (typeof entry !== 'object' || entry === null) return [];
  const id = idSchema.safeParse('id' in entry ? entry.id : undefined);
  const host = hostSchema.safeParse('host' in entry ? entry.host : undefined);
  const port = portSchema.safeParse('port' in entry ? entry.port : undefined);
  const endpoints = host.success ? listNodeEndpoints({ host: host.data, port: port.data }) : [];
  return [
    ...(id.success ? [`id "${id.data}"`] : []),
    ...endpoints.map((location) => `host ${formatEndpoint(location).toLowerCase()}`),
  ];
}

/** Maps the single-cluster environment variables to clusters file keys. */
const entryKeysByVariable = {
  PVE_CLUSTER_ID: 'id',
  PVE_CLUSTER_NAME: 'name',
  PVE_HOST: 'host',
  PVE_PORT: 'port',
  PVE_ADMIN_USER: 'user',
  PVE_ADMIN_PASS: 'password',
  PVE_TOKEN: 'token',
  PVE_HEADERS: 'headers',
  PVE_VERIFY: 'verify_ssl',
  PVE_FINGERPRINT: 'fingerprint',
  PVE_CA_FILE: 'ca_file',
} as const;

export const singleClusterVariables: readonly string[] = Object.keys(entryKeysByVariable);

/** Builds a cluster entry from the `PVE_*` variables. Returns undefined if `PVE_HOST` is not set. */
export function readSingleCluster(environment: Environment): Record<string, string> | undefined {
  if (!environment['PVE_HOST']?.trim()) return undefined;
  const entry: Record<string, string> = { id: 'cluster1' };
  for (const [variable, key] of Object.entries(entryKeysByVariable)) {
    const value = environment[variable];
    if (value?.trim()) entry[key] = value;
  }
  return entry;
}

/** Returns the name of the `PVE_*` variable that corresponds to a clusters file key. */
export function variableForEntryKey(...path: PathPart[]): string {
  const key = formatPath(...path);
  return Object.entries(entryKeysByVariable).find(([, name]) => name === key)?.[0] ?? key;
}
