/** The first part of the setup: address, certificate, API token and diagnostics. */
import { z } from 'zod';
import { clusterEntrySchema, listNodeEndpoints } from '../../../config/cluster-entry.ts';
import { readCluster } from '../../../config/clusters.ts';
import type { ClusterConfig } from '../../../config/config.ts';
import { ConfigError, type ConfigIssue } from '../../../config/errors.ts';
import { formatPath } from '../../../config/locations.ts';
import { addClusterSecrets, requireSecrets } from '../../../config/secret-sources.ts';
import { Secret } from '../../../config/secret.ts';
import { parseToken } from '../../../domain/account.ts';
import {
  checkHosts,
  diagnoseCluster,
  withDiagnosticClient,
  withDuplicateClusterGuard,
  type CheckResult,
} from '../../../features/doctor/index.ts';
import { replicationPolicySchema } from '../../../features/placements/index.ts';
import { abortable } from '../../../lib/concurrency.ts';
import { formatEndpoint, listEndpointAliases, type NodeEndpoint } from '../../../lib/endpoint.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { fetchServerCertificates } from '../../../proxmox/http/tls.ts';
import { readLoginPageVersion } from '../../../proxmox/login-page.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { writeBlocks } from '../../output/writer.ts';
import { areAllExpected, createUnreachableError, listFingerprints } from '../clusters/pin.ts';
import { printDiagnosis } from '../doctor.ts';
import { promptId, proposeId, takenIdMessage } from './cluster-id.ts';
import { checkGoals, chooseGoals, formatSetupCommands } from './goals.ts';
import { findOtherHosts, type VerifiedHost } from './hosts.ts';
import {
  confirmMove,
  createSetupStoreReader,
  findMovedCluster,
  listPins,
  listUnreachable,
} from './known-clusters.ts';
import { printWarnings, promptChoice, promptText, type Goal, type SetupContext } from './prompts.ts';
import { printAccountCommands, promptToken } from './token.ts';

/** The connection keys of an entry in the clusters file. */
export interface ConnectionEntry {
  readonly id: string;
  readonly host: string | string[];
  /** Omitted if the certificates verify, because a pin would refuse their successors. */
  readonly fingerprint?: string | string[];
  readonly token: string;
}

interface Server {
  readonly endpoints: readonly [NodeEndpoint, ...NodeEndpoint[]];
  readonly fingerprints: string[];
  /** Whether a trusted authority signed the certificate of every endpoint. */
  readonly isVerified: boolean;
}

export interface Connection {
  readonly cluster: ClusterConfig;
  /** Undefined if the clusters file already has the cluster. */
  readonly entry?: ConnectionEntry;
  /** The token that replaces the credentials of a cluster that is already in the file. */
  readonly newToken?: string;
  /** The addresses and pins that replace those of a cluster that is already in the file. */
  readonly moved?: { readonly hosts: readonly string[]; readonly pins: readonly string[] };
  readonly goals: ReadonlySet<Goal>;
}

/** Parses a cluster address, which may be a URL copied from the browser. */
const addressSchema = z
  .string()
  .transform((text): string | string[] =>
    text.replaceAll(/https:\/\/([^/\s,]+)[^\s,]*/g, (_url, host: string) =>
      /:\d+$/.test(host) ? host : `${host}:443`,
    ),
  )
  .pipe(clusterEntrySchema.shape.host)
  .transform((host) => listNodeEndpoints({ host }));

/**
 * Collects and checks the connection settings. The token is sent only after the certificate is confirmed.
 *
 * @throws {CommandFailed} `FINGERPRINT_MISMATCH`, `OTHER_CLUSTER`; `CHECKS_FAILED` in an unattended setup.
 */
export async function connectCluster(
  context: SetupContext,
  existing: readonly ClusterConfig[],
): Promise<Connection> {
  const server = await promptServer(context);
  const addresses = new Set(server.endpoints.map((endpoint) => formatEndpoint(endpoint).toLowerCase()));
  const known = existing.find((cluster) =>
    listEndpointAliases(cluster).some((alias) => addresses.has(alias.toLowerCase())),
  );
  if (known) return keepCluster(context, known, server);
  const unreachable = await listUnreachable(context, existing);
  const pinned = unreachable.filter((saved) => areAllExpected(server.fingerprints, listPins(saved)));
  const moved = await findMovedCluster(context, pinned, {
    connect: (saved) => relocate(saved, server),
    isPinned: true,
  });
  return moved ? moveCluster(context, moved, server) : addCluster(context, server, { existing, unreachable });
}

/** Connects a server with an unknown certificate. Its CA may still show that it is one of the `unreachable` clusters. */
async function addCluster(
  context: SetupContext,
  server: Server,
  { existing, unreachable }: Record<'existing' | 'unreachable', readonly ClusterConfig[]>,
): Promise<Connection> {
  await confirmFingerprints(context, server);
  const claimed = unreachable.find((saved) => saved.id === context.options.id);
  if (!claimed && context.options.id !== undefined) await promptId(context, existing);
  const version = await readVersion(context, server);
  const goals = await chooseGoals(context, version);
  const provided = requireSecrets(context)['PVE_TOKEN'] || undefined;
  if (provided === undefined) await printAccountCommands(context, goals, version);
  let token = await promptToken(context, provided);
  const connect = (id: string, added: readonly VerifiedHost[] = []): Connection => {
    const host = unwrapSingle([...server.endpoints, ...added].map(formatEndpoint));
    const fingerprints = new Set([...server.fingerprints, ...listFingerprints(added)]);
    const pin = server.isVerified ? {} : { fingerprint: unwrapSingle([...fingerprints]) };
    const entry = { id, host, ...pin, token };
    return { cluster: toClusterConfig(context, entry), entry, goals };
  };
  for (;;) {
    const { id, isTaken } = await proposeId(context, existing, { host: server.endpoints[0].host, connect });
    const connection = connect(id);
    const moved = await findMovedCluster(context, unreachable, {
      connect: () => connection.cluster,
      isPinned: false,
    });
    if (moved) {
      await confirmMove(context, moved, token);
      return moveCluster(context, moved, server, { goals, token });
    }
    if (claimed) throw new UsageError(`--id ${takenIdMessage}.`);
    const checks = await runChecks(context, connection, existing);
    const action = await chooseNextAction(context, checks, { canChangeToken: true });
    if (action === 'continue') {
      const chosen = isTaken ? await promptId(context, existing, id) : id;
      return connect(chosen, await findOtherHosts(context, connection.cluster));
    }
    if (action === 'token') token = await promptToken(context, undefined);
  }
}

/** Returns a cluster's settings at a new address, whose certificate must be pinned already or confirmed. */
function relocate(
  saved: ClusterConfig,
  { endpoints: [first, ...alternatives], fingerprints, isVerified }: Server,
): ClusterConfig {
  const pins = listPins(saved);
  const sha256 = [...pins, ...fingerprints.filter((seen) => !areAllExpected([seen], pins))];
  const needsPins = pins.length > 0 || (saved.tls.mode === 'system' && !isVerified);
  return { ...saved, ...first, alternatives, tls: needsPins ? { mode: 'fingerprint', sha256 } : saved.tls };
}

/** What the setup has asked before it recognized the cluster. */
interface Answers {
  readonly goals?: ReadonlySet<Goal>;
  readonly token?: string;
}

async function moveCluster(
  context: SetupContext,
  saved: ClusterConfig,
  server: Server,
  answers?: Answers,
): Promise<Connection> {
  if ((context.options.id ?? saved.id) !== saved.id)
    throw new UsageError(
      `This is cluster ${saved.id} at a new address. Use that ID, or omit --id. If it is a separate copy, run the setup while ${saved.id} is reachable.`,
    );
  writeBlocks(context, ['', `This is cluster ${saved.id} at a new address. Its policy stays as it is.`]);
  const connection = await reconnectCluster(context, relocate(saved, server), answers);
  const added = await findOtherHosts(context, connection.cluster);
  const hosts = [...server.endpoints, ...added].map(formatEndpoint);
  const pins = listPins(relocate(connection.cluster, { ...server, fingerprints: listFingerprints(added) }));
  return { ...connection, moved: { hosts, pins } };
}

function keepCluster(context: SetupContext, saved: ClusterConfig, server: Server): Promise<Connection> {
  if ((context.options.id ?? saved.id) !== saved.id)
    throw new UsageError(
      `--address is already in the clusters file as ${saved.id}. Use that ID, or omit --id.`,
    );
  writeBlocks(context, ['', `This is cluster ${saved.id}. Its hosts and policy stay as they are.`]);
  const aliases = listEndpointAliases(saved).map((alias) => alias.toLowerCase());
  const ignored = server.endpoints
    .map(formatEndpoint)
    .filter((host) => !aliases.includes(host.toLowerCase()));
  printWarnings(
    context,
    ignored.map(
      (host) =>
        `${host} is not added. List it under "host" in the clusters file if it is in this cluster, and otherwise run "template-hub init" for it alone.`,
    ),
  );
  return reconnectCluster(context, saved);
}

/** Checks a cluster that is already in the file. A token in PVE_TOKEN or from the dialog replaces its credentials. */
async function reconnectCluster(
  context: SetupContext,
  saved: ClusterConfig,
  answers: Answers = {},
): Promise<Connection> {
  const goals = answers.goals ?? (await chooseGoals(context));
  const savedToken = saved.token?.reveal();
  const tokenId = parseToken(savedToken ?? '');
  const provided = requireSecrets(context)['PVE_TOKEN'] || undefined;
  let token = answers.token ?? (provided && (await promptToken(context, provided, tokenId)));
  for (;;) {
    const newToken = token === savedToken ? undefined : token;
    const cluster = newToken ? { ...saved, token: new Secret(newToken) } : saved;
    const connection = { cluster, newToken, goals };
    const checks = await runChecks(context, connection, []);
    const action = await chooseNextAction(context, checks, { canChangeToken: true });
    if (action === 'continue') return connection;
    if (action === 'token') token = await promptToken(context, undefined, tokenId);
  }
}

/** Prints only the commands, for scripts. No secret is sent, so the certificate needs no confirmation. */
export async function printCommandsOnly(context: SetupContext): Promise<void> {
  const version = await readVersion(context, await promptServer(context));
  writeBlocks(context, formatSetupCommands(await chooseGoals(context, version), version ?? '9'));
}

/** Validates an entry as the server will when it reads the file. @throws {ConfigError} */
export function toClusterConfig(context: SetupContext, entry: ConnectionEntry): ClusterConfig {
  const issues: ConfigIssue[] = [];
  const cluster = readCluster(addClusterSecrets(entry, requireSecrets(context)), {
    folder: context.folder,
    replication: replicationPolicySchema,
    where: formatPath,
    issues,
    warnings: [],
  });
  if (!cluster) throw new ConfigError(issues);
  return cluster;
}

async function promptServer(context: SetupContext): Promise<Server> {
  const provided = context.options.address;
  const endpoints = await promptText(context, {
    message: 'Address of a Proxmox VE node, such as pve1.example.org',
    option: '--address',
    provided,
    schema: addressSchema,
  });
  const { certificates, failures } = await fetchServerCertificates(endpoints, { signal: context.signal });
  const isVerified = certificates.every((certificate) => certificate.isVerified);
  if (failures.length === 0) return { endpoints, fingerprints: listFingerprints(certificates), isVerified };
  const error = createUnreachableError(failures);
  if (provided !== undefined) throw error;
  printWarnings(context, [error.message]);
  return promptServer(context);
}

async function confirmFingerprints(context: SetupContext, server: Server): Promise<void> {
  const { fingerprints: received, isVerified } = server;
  const expected = context.options.fingerprint;
  if (isVerified)
    writeBlocks(context, ['', 'A trusted authority signed the certificate, so it is not pinned.']);
  if (isVerified && expected === undefined) return;
  writeBlocks(context, ['', 'Certificate fingerprint (SHA-256):', ...received]);
  if (expected === undefined && !context.isInteractive)
    throw new UsageError('--fingerprint is required. Run "pvenode cert info" on the node to get it.');
  const matches =
    expected === undefined
      ? await promptChoice(context, 'Does "pvenode cert info" on the node list this fingerprint?', [
          [false, 'No, cancel the setup'],
          [true, 'Yes, trust this certificate'],
        ])
      : areAllExpected(received, expected.split(/[,;]/));
  if (matches) return;
  throw new CommandFailed(
    'FINGERPRINT_MISMATCH',
    'The fingerprint does not match, so nothing was saved. Check the address, and whether a proxy intercepts the connection.',
  );
}

function readVersion(
  context: SetupContext,
  { endpoints, fingerprints }: Server,
): Promise<string | undefined> {
  const tls = { mode: 'fingerprint', sha256: fingerprints } as const;
  return readLoginPageVersion({ clusterId: endpoints[0].host, ...endpoints[0], tls }, context);
}

async function runChecks(
  context: SetupContext,
  { cluster, goals }: Connection,
  existing: readonly ClusterConfig[],
): Promise<CheckResult[]> {
  writeBlocks(context, ['', 'Checking the cluster...']);
  // A single host is not held to the stored identity: see `followOnlyHost`.
  const readStore = cluster.alternatives?.length ? createSetupStoreReader(context) : undefined;
  const hosts = await abortable(checkHosts(cluster, context, readStore), context.signal);
  const foreign = hosts.find(({ severity }) => severity === 'ERROR');
  if (foreign) throw new CommandFailed('OTHER_CLUSTER', `Nothing was saved: ${foreign.message}.`);
  const comparable = existing.filter(({ token, password }) => token ?? password);
  const all = await withDuplicateClusterGuard([...comparable, cluster], context, (guard) =>
    withDiagnosticClient(cluster, { ...context, guard }, async (client) => {
      const general = await abortable(diagnoseCluster(cluster, client), context.signal);
      if (general.some(isConnectionFailure)) return general;
      return [...general, ...((await ignoreProxmoxError(checkGoals(client, cluster, goals))) ?? [])];
    }),
  );
  // These findings depend on choices that come later. The plan review reports them.
  const relevant = [...all, ...hosts].filter(
    ({ subject, severity }) =>
      !['trust', 'vmids', 'backups', 'access', 'snippets'].includes(subject) &&
      (subject !== 'templates' || severity === 'ERROR'),
  );
  // A node that cannot receive templates does not keep the others from being set up.
  const checks = relevant.map((check) =>
    check.severity === 'ERROR' && (check.code === 'NO_STORAGE' || check.code === 'STORAGE_FULL')
      ? { ...check, severity: 'WARNING' as const }
      : check,
  );
  const findings = checks.filter(({ subject, severity }) => subject === 'connection' || severity !== 'OK');
  printDiagnosis({ clusterId: cluster.id, checks: findings.map(adaptToSetup) }, context);
  return checks;
}

/** The usual advice for rejected credentials is about a saved cluster and a running server. */
function adaptToSetup(check: CheckResult): CheckResult {
  if (check.severity !== 'ERROR' || check.code !== 'UNAUTHENTICATED') return check;
  const message =
    'Proxmox rejected the credentials. Check them, and that neither the token nor its user has expired.';
  return { ...check, message };
}

function isConnectionFailure({ subject, severity }: CheckResult): boolean {
  return subject === 'connection' && severity === 'ERROR';
}

/** Asks how to continue if a check failed. @throws {CommandFailed} `CHECKS_FAILED` in an unattended setup. */
export async function chooseNextAction(
  context: SetupContext,
  checks: readonly CheckResult[],
  { canChangeToken = false } = {},
): Promise<'continue' | 'retry' | 'token'> {
  const failed = checks.filter(({ severity }) => severity === 'ERROR');
  if (failed.length === 0) return 'continue';
  if (!context.isInteractive)
    throw new CommandFailed(
      'CHECKS_FAILED',
      `${failed.length} of the checks failed, so nothing was saved. Fix them and run "template-hub init" again.`,
    );
  const retry = ['retry', 'Check again'] as const;
  const token = ['token', 'Enter another token'] as const;
  return canChangeToken && failed.some(isConnectionFailure)
    ? promptChoice(context, 'The connection check failed.', [token, retry])
    : promptChoice(context, 'Some checks failed. Apply the fixes above, then check again.', [
        retry,
        ...(canChangeToken ? [token] : []),
        ['continue', 'Continue anyway'],
      ]);
}

function unwrapSingle(values: string[]): string | string[] {
  return values.length === 1 ? values.join('') : values;
}
