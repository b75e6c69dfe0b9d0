/** The first part of the setup: address, certificate, API token and diagnostics. */
import { z } from 'zod';
import { clusterEntrySchema, listNodeEndpoints } from '../../../config/cluster-entry.ts';
import { readCluster } from '../../../config/clusters.ts';
import type { ClusterConfig } from '../../../config/config.ts';
import { ConfigError, type ConfigIssue } from '../../../config/errors.ts';
import { addClusterSecrets, requireSecrets } from '../../../config/secret-sources.ts';
import {
  buildAccountCommands,
  diagnoseCluster,
  withDiagnosticClient,
  withDuplicateClusterGuard,
  type CheckResult,
} from '../../../features/doctor/index.ts';
import { replicationPolicySchema } from '../../../features/replication/index.ts';
import { formatToken } from '../../../lib/account.ts';
import { abortable } from '../../../lib/concurrency.ts';
import { formatEndpoint, listEndpointAliases, type NodeEndpoint } from '../../../lib/endpoint.ts';
import { TransportError } from '../../../proxmox/http/transport.ts';
import { readLoginPageVersion } from '../../../proxmox/login-page.ts';
import { classPrivileges, studentRole } from '../../../proxmox/privileges.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { writeBlocks } from '../../output/writer.ts';
import { areAllExpected, fetchFingerprints } from '../clusters/pin.ts';
import { printDiagnosis } from '../doctor.ts';
import { printWarnings, promptChoice, promptText, type SetupContext } from './prompts.ts';

/** The connection keys of an entry in the clusters file. */
export interface ConnectionEntry {
  readonly id: string;
  readonly host: string | string[];
  readonly fingerprint: string | string[];
  readonly token: string;
}

interface Server {
  readonly endpoints: readonly [NodeEndpoint, ...NodeEndpoint[]];
  readonly fingerprints: string[];
}

const account = { user: 'template-hub@pve', id: 'hub' };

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

/** Parses a complete API token, or only the secret that `pveum` prints for the suggested account. */
const tokenSchema = z
  .string()
  .trim()
  .transform((text) => (z.guid().safeParse(text).success ? formatToken({ ...account, secret: text }) : text))
  .pipe(clusterEntrySchema.shape.token.unwrap());

/**
 * Collects and checks the connection settings. The token is sent only after the certificate is confirmed.
 *
 * @throws {CommandFailed} `FINGERPRINT_MISMATCH`; `CHECKS_FAILED` in an unattended setup.
 */
export async function connectCluster(
  context: SetupContext,
  existing: readonly ClusterConfig[],
): Promise<ConnectionEntry> {
  const server = await promptServer(context, existing);
  await confirmFingerprints(context, server.fingerprints);
  const id = await promptId(context, existing);
  const host = unwrapSingle(server.endpoints.map(formatEndpoint));
  const fingerprint = unwrapSingle(server.fingerprints);
  const provided = requireSecrets(context)['PVE_TOKEN'] || undefined;
  if (provided === undefined) await printAccountCommands(context, id, server);
  let token = await promptToken(context, provided);
  for (;;) {
    const entry = { id, host, fingerprint, token };
    const checks = await runChecks(context, toClusterConfig(context, entry), existing);
    const action = await chooseNextAction(context, checks);
    if (action === 'continue') return entry;
    if (action === 'token') token = await promptToken(context, undefined);
  }
}

/** Validates an entry as the server will when it reads the file. @throws {ConfigError} */
export function toClusterConfig(context: SetupContext, entry: ConnectionEntry): ClusterConfig {
  const issues: ConfigIssue[] = [];
  const cluster = readCluster(addClusterSecrets(entry, requireSecrets(context)), {
    folder: context.folder,
    replication: replicationPolicySchema,
    where: (key) => key,
    issues,
    warnings: [],
  });
  if (!cluster) throw new ConfigError(issues);
  return cluster;
}

async function promptServer(context: SetupContext, existing: readonly ClusterConfig[]): Promise<Server> {
  const known = new Set(existing.flatMap(listEndpointAliases).map((alias) => alias.toLowerCase()));
  const provided = context.options.address;
  const endpoints = await promptText(context, {
    message: 'Address of a Proxmox VE node, such as pve1.example.org',
    option: '--address',
    provided,
    schema: addressSchema.refine(
      (list) => list.every((endpoint) => !known.has(formatEndpoint(endpoint).toLowerCase())),
      'is already in the clusters file; edit the file to change that cluster',
    ),
  });
  const [first, ...alternatives] = endpoints;
  try {
    return { endpoints, fingerprints: await fetchFingerprints({ ...first, alternatives }, context.signal) };
  } catch (error) {
    if (!(error instanceof TransportError)) throw error;
    const message = `Cannot connect to ${endpoints.map(formatEndpoint).join(', ')}: ${error.message}. Check the address, the port and the firewall.`;
    if (provided !== undefined) throw new CommandFailed('UNREACHABLE', message, { cause: error });
    printWarnings(context, [message]);
    return promptServer(context, existing);
  }
}

async function confirmFingerprints(context: SetupContext, received: readonly string[]): Promise<void> {
  const expected = context.options.fingerprint;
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

function promptId(context: SetupContext, existing: readonly ClusterConfig[]): Promise<string> {
  const taken = new Set(existing.map(({ id }) => id));
  let number = existing.length + 1;
  while (taken.has(`cluster${number}`)) number += 1;
  return promptText(context, {
    message: 'Cluster ID, used in commands and URLs',
    option: '--id',
    provided: context.options.id,
    defaultValue: `cluster${number}`,
    schema: clusterEntrySchema.shape.id.refine(
      (id) => !taken.has(id),
      'is already in the clusters file; choose another ID',
    ),
  });
}

async function printAccountCommands(
  context: SetupContext,
  clusterId: string,
  { endpoints, fingerprints }: Server,
): Promise<void> {
  const tls = { mode: 'fingerprint', sha256: fingerprints } as const;
  const version =
    (await readLoginPageVersion({ clusterId, ...endpoints[0], tls }, context)) ??
    (await promptChoice(context, 'Which Proxmox VE version does the cluster run?', [
      ['9', 'Proxmox VE 9'],
      ['8', 'Proxmox VE 8'],
      ['7', 'Proxmox VE 7'],
    ]));
  writeBlocks(context, [
    '',
    `To create an API token on Proxmox VE ${version}, run as root on any node:`,
    '',
    ...buildAccountCommands(account, version).map((command) => `  ${command}`),
    '',
    'This role covers replication. Classes also need the privileges of',
    `${studentRole} and ${classPrivileges.join(', ')}.`,
    '',
  ]);
}

function promptToken(context: SetupContext, provided: string | undefined): Promise<string> {
  const message = 'API token: the "value" that pveum printed, or user@realm!id=secret';
  return promptText(context, { message, option: 'PVE_TOKEN', provided, schema: tokenSchema, isSecret: true });
}

async function runChecks(
  context: SetupContext,
  cluster: ClusterConfig,
  existing: readonly ClusterConfig[],
): Promise<CheckResult[]> {
  writeBlocks(context, ['', 'Checking the cluster...']);
  const comparable = existing.filter(({ token, password }) => token ?? password);
  const all = await withDuplicateClusterGuard([...comparable, cluster], context, (guard) =>
    withDiagnosticClient(cluster, { ...context, guard }, (client) =>
      abortable(diagnoseCluster(cluster, client), context.signal),
    ),
  );
  // These findings depend on choices that come later. The plan review reports them.
  const checks = all.filter(
    ({ subject, severity }) =>
      subject !== 'trust' && subject !== 'vmids' && (subject !== 'templates' || severity === 'ERROR'),
  );
  printDiagnosis({ clusterId: cluster.id, checks }, context);
  return checks;
}

async function chooseNextAction(
  context: SetupContext,
  checks: readonly CheckResult[],
): Promise<'continue' | 'retry' | 'token'> {
  const failed = checks.filter(({ severity }) => severity === 'ERROR');
  if (failed.length === 0) return 'continue';
  if (!context.isInteractive)
    throw new CommandFailed(
      'CHECKS_FAILED',
      `${failed.length} of the checks failed, so nothing was saved. Fix them and run "hub init" again.`,
    );
  const retry = ['retry', 'Check again'] as const;
  const token = ['token', 'Enter another token'] as const;
  return failed.some(({ subject }) => subject === 'connection')
    ? promptChoice(context, 'The connection check failed.', [token, retry])
    : promptChoice(context, 'Some checks failed. Apply the fixes above, then check again.', [
        retry,
        token,
        ['continue', 'Continue anyway'],
      ]);
}

function unwrapSingle(values: string[]): string | string[] {
  return values.length === 1 ? values.join('') : values;
}
