import { z } from 'zod';
import { isProxmoxUser, formatToken, parseToken } from '../domain/account.ts';
import { defaultProxmoxPort } from '../domain/defaults.ts';
import { teacherLimitsSchema } from '../domain/teacher-limits.ts';
import { trustRuleSchema } from '../domain/trust.ts';
import { parseEndpoints, type Endpoint, type NodeEndpoint } from '../lib/endpoint.ts';
import { parseFingerprint } from '../lib/fingerprint.ts';

const nonEmptyString = z.string().trim().min(1, 'must not be empty');

/** Schema for a boolean that also accepts 0, 1 and strings such as "true". */
const lenientBoolean = z.union(
  [z.boolean(), z.stringbool(), z.literal([0, 1]).transform((number) => number === 1)],
  {
    error: 'must be true or false',
  },
);

const stringOrList = z.union([nonEmptyString, z.array(nonEmptyString).min(1, 'must not be empty')], {
  error: 'must be a string or a list of strings',
});

const invalidHostMessage =
  'must be host[:port] or a list of hosts, without https://, such as pve1.example.org, 10.0.0.11:8006 or [fd00::11]:8006';

const hostSchema = stringOrList.transform((raw, context): readonly [Endpoint, ...Endpoint[]] => {
  const endpoints = parseEndpoints([raw].flat().join(','));
  if (endpoints) return endpoints;
  context.addIssue({ code: 'custom', message: invalidHostMessage });
  return z.NEVER;
});

const fingerprintSchema = stringOrList.transform((raw, context): string | readonly string[] => {
  // Split only on commas and semicolons, because a fingerprint may contain spaces and colons.
  const found = [raw].flat().flatMap((value) => value.split(/[,;]/).map(parseFingerprint));
  const fingerprints = found.filter((value) => value !== undefined);
  const [first, ...others] = fingerprints;
  if (first !== undefined && fingerprints.length === found.length)
    return others.length === 0 ? first : fingerprints;
  context.addIssue({
    code: 'custom',
    message:
      'must be a SHA-256 fingerprint (64 hexadecimal digits, colons optional); to set the fingerprint automatically, remove this setting and run template-hub cluster pin',
  });
  return z.NEVER;
});

const tokenSchema = nonEmptyString.transform((raw, context) => {
  const parsed = parseToken(raw);
  if (parsed) return formatToken(parsed);
  context.addIssue({
    code: 'custom',
    message: 'must have the format user@realm!tokenid=secret',
  });
  return z.NEVER;
});

/** Headers that describe the HTTP exchange and must not be overridden. */
const reservedHeaders = /^(?:host|connection|content-.*|(?:accept|transfer)-encoding|csrfpreventiontoken)$/;

const headerListSchema = z.array(
  z.tuple([
    z
      .string()
      .trim()
      .toLowerCase()
      .regex(/^[\w.-]+$/),
    z
      .string()
      .trim()
      .regex(/^[ -~]+$/),
  ]),
);

/** Parses an object or `Name: value` lines. Messages never quote the input, because it contains secrets. */
const headersSchema = z.unknown().transform((raw, context): Readonly<Record<string, string>> => {
  const headers = headerListSchema.safeParse(listHeaders(raw)).data;
  if (headers?.every(([name]) => !reservedHeaders.test(name))) return Object.fromEntries(headers);
  const message = headers
    ? 'must not set Host, Connection, Content-*, Accept-Encoding, Transfer-Encoding or CSRFPreventionToken'
    : 'must map header names to ASCII strings, as an object or as one "Name: value" per line';
  context.addIssue({ code: 'custom', message });
  return z.NEVER;
});

function listHeaders(raw: unknown): unknown {
  if (typeof raw === 'string')
    return raw
      .trim()
      .split(/[\r\n]+/)
      .map((line) => line.split(/:(.*)/, 2));
  return z
    .record(z.string(), z.unknown())
    .transform((record) => Object.entries(record))
    .safeParse(raw).data;
}

/** An entry in the clusters file. Entries written for the legacy application remain valid. */
export const clusterEntrySchema = z.object({
  id: z.coerce.string().regex(/^[A-Za-z0-9][\w.-]{0,49}$/, 'must be 1–50 letters, digits, ".", "_" or "-"'),
  name: nonEmptyString.optional(),
  host: hostSchema,
  port: z.coerce.number().int().min(1).max(65_535).optional(),
  user: nonEmptyString.refine(isProxmoxUser, 'must include a realm, such as root@pam').optional(),
  password: z.string().min(1, 'must not be empty').optional(),
  token: tokenSchema.optional(),
  headers: headersSchema.optional(),
  verify_ssl: lenientBoolean.default(true),
  fingerprint: fingerprintSchema.optional(),
  ca_file: nonEmptyString.optional(),
  /** Whether to skip duplicate detection, which can mistake a cloned cluster for its source cluster. */
  skip_duplicate_check: lenientBoolean.default(false),
  trust: trustRuleSchema.optional(),
  trusted_copies: z.record(z.string(), nonEmptyString).optional(),
  teachers: teacherLimitsSchema.optional(),
  replication: z.unknown().optional(),
});

export type ClusterEntry = z.output<typeof clusterEntrySchema>;

/** The keys allowed in a cluster entry, used to detect typos. */
export const clusterEntryKeys: readonly string[] = Object.keys(clusterEntrySchema.shape);

/**
 * Lists an entry's endpoints in failover order. Hosts without a port use the entry's `port`. The first host
 * identifies the cluster in the REST API.
 */
export function listNodeEndpoints({
  host,
  port,
}: Pick<ClusterEntry, 'host' | 'port'>): [NodeEndpoint, ...NodeEndpoint[]] {
  const complete = (endpoint: Endpoint): NodeEndpoint => ({
    host: endpoint.host,
    port: endpoint.port ?? port ?? defaultProxmoxPort,
  });
  const [first, ...others] = host;
  return [complete(first), ...others.map(complete)];
}

/** Returns an error message if `port` conflicts with a port in `host`. */
export function findPortConflict({ host, port }: Pick<ClusterEntry, 'host' | 'port'>): string | undefined {
  const other = host.find((endpoint) => endpoint.port !== undefined && endpoint.port !== port);
  if (port === undefined || other === undefined) return undefined;
  return 'must be the same as the port in "host"; remove one of them';
}
