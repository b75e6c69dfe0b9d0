import { z } from 'zod';
import { isProxmoxUser, formatToken, parseToken } from '../lib/account.ts';
import { parseEndpoints, type Endpoint } from '../lib/endpoint.ts';
import { parseFingerprint } from '../lib/fingerprint.ts';

const nonEmptyString = z.string().trim().min(1, 'must not be empty');

/** Python's system wrote booleans; hands write texts and numbers. */
const lenientBoolean = z.union(
  [z.boolean(), z.stringbool(), z.literal([0, 1]).transform((number) => number === 1)],
  {
    error: 'must be true or false',
  },
);

/** One text, or a list of them. */
const stringOrList = z.union([nonEmptyString, z.array(nonEmptyString).min(1, 'must not be empty')], {
  error: 'must be a text, or a list of texts',
});

const invalidHostMessage =
  'must be a name or an address, with a port where it is not 8006, and without https://: pve1.example.org, 10.0.0.11:8006, [fd00::11]:8006; several nodes of the cluster as a list';

const hostSchema = stringOrList.transform((written, context): readonly [Endpoint, ...Endpoint[]] => {
  const endpoints = parseEndpoints([written].flat().join(','));
  if (endpoints) return endpoints;
  context.addIssue({ code: 'custom', message: invalidHostMessage });
  return z.NEVER;
});

const fingerprintSchema = stringOrList.transform((written, context): string | readonly string[] => {
  // A blank or a colon may stand inside of one: only commas and lists part them.
  const found = [written].flat().flatMap((one) => one.split(/[,;]/).map(parseFingerprint));
  const fingerprints = found.filter((one) => one !== undefined);
  const [first, ...others] = fingerprints;
  if (first !== undefined && fingerprints.length === found.length)
    return others.length === 0 ? first : fingerprints;
  context.addIssue({
    code: 'custom',
    message:
      'must be a SHA-256 fingerprint: 64 hexadecimal digits, with or without colons; leave it out, and hub cluster pin writes it',
  });
  return z.NEVER;
});

const tokenSchema = nonEmptyString.transform((written, context) => {
  const parsed = parseToken(written);
  if (parsed) return formatToken(parsed);
  context.addIssue({
    code: 'custom',
    message: 'must be user@realm!tokenid=secret, as Proxmox shows it once',
  });
  return z.NEVER;
});

/** One entry of the clusters file: the Python system's six keys and ours. */
export const clusterEntrySchema = z.object({
  id: z.coerce.string().regex(/^[A-Za-z0-9][\w.-]{0,49}$/, 'must be 1–50 letters, digits, ".", "_" or "-"'),
  name: nonEmptyString.optional(),
  host: hostSchema,
  port: z.coerce.number().int().min(1).max(65_535).optional(),
  user: nonEmptyString.refine(isProxmoxUser, 'must name its realm, for instance root@pam').optional(),
  password: z.string().min(1, 'must not be empty').optional(),
  token: tokenSchema.optional(),
  verify_ssl: lenientBoolean.default(true),
  fingerprint: fingerprintSchema.optional(),
  ca_file: nonEmptyString.optional(),
  /** A cluster of its own, although it is another's copy behind a tunnel and has all that tells clusters apart in common with it. */
  separate: lenientBoolean.default(false),
  replication: z.unknown().optional(),
});

export type ClusterEntry = z.output<typeof clusterEntrySchema>;

/** Keys of the schema, to find what somebody mistyped. */
export const clusterEntryKeys: readonly string[] = Object.keys(clusterEntrySchema.shape);

/** Where a node of a cluster answers. */
export interface NodeEndpoint {
  readonly host: string;
  readonly port: number;
}

const defaultPort = 8006;

/**
 * Where an entry's cluster answers, in the order in which its hosts are asked: each at the port beside its name, else at
 * the entry's `port`. The first one names the cluster for REST clients.
 */
export function listNodeEndpoints({
  host,
  port,
}: Pick<ClusterEntry, 'host' | 'port'>): [NodeEndpoint, ...NodeEndpoint[]] {
  const complete = (endpoint: Endpoint): NodeEndpoint => ({
    host: endpoint.host,
    port: endpoint.port ?? port ?? defaultPort,
  });
  const [first, ...others] = host;
  return [complete(first), ...others.map(complete)];
}

/** Why the ports of an entry contradict each other; undefined when they do not. */
export function findPortConflict({ host, port }: Pick<ClusterEntry, 'host' | 'port'>): string | undefined {
  const other = host.find((endpoint) => endpoint.port !== undefined && endpoint.port !== port);
  if (port === undefined || other === undefined) return undefined;
  return `is ${port}, but the host is written with port ${other.port}: leave one of them out`;
}
