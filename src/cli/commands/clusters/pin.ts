import type { Command } from 'commander';
import { chooseClustersFile } from '../../../config/clusters-file.ts';
import type { ClusterConfig } from '../../../config/config.ts';
import { writeFingerprint } from '../../../config/file-editor.ts';
import type { ClusterEndpoints } from '../../../lib/endpoint.ts';
import { parseFingerprint } from '../../../lib/fingerprint.ts';
import { fetchServerCertificate } from '../../../proxmox/http/tls.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { writeJson, writeLine } from '../../output/writer.ts';
import {
  addStoreOptions,
  selectConfiguredClusters,
  loadSettings,
  overrideEnvironment,
  type SettingOptions,
} from '../../settings.ts';

interface PinOptions extends SettingOptions {
  readonly expect?: string;
  readonly replace?: boolean;
}

const pinHelp = `\nAfter pinning, only this certificate is accepted. Verify the fingerprint with\n"pvenode cert info" on a node, or pass it with --expect.\n`;

export function registerPin(group: Command, context: CliContext): void {
  const command = group
    .command('pin')
    .description("save a cluster's certificate fingerprint in the clusters file")
    .argument('<cluster>', 'cluster ID')
    .option('--expect <sha256>', 'fail unless the certificate has this fingerprint')
    .option('--replace', 'replace an existing pinned fingerprint')
    .option('--json', 'print JSON')
    .addHelpText('after', pinHelp);
  addStoreOptions(command).action((id: string, options: PinOptions) => pin(id, options, context));
}

async function pin(id: string, options: PinOptions, context: CliContext): Promise<void> {
  const [cluster] = selectConfiguredClusters(loadSettings(context, options), id);
  if (!cluster) return;
  const received = await fetchFingerprints(cluster, context.signal);
  assertExpectedFingerprints(received, { cluster, options });
  const { file } = chooseClustersFile(overrideEnvironment(context.environment, options), context.folder);
  const isWritten = writeFingerprint(file, id, received);
  const { stdout } = context;
  if (options.json) {
    const [fingerprint, ...others] = received;
    const all = others.length > 0 ? received : fingerprint;
    return writeJson(stdout, { clusterId: id, fingerprint: all, file: isWritten ? file : null });
  }
  const from = 'This cluster is configured by environment variables. Set PVE_FINGERPRINT to';
  writeLine(stdout, isWritten ? `${file}: ${id} is pinned to` : from);
  for (const fingerprint of received) writeLine(stdout, fingerprint);
}

/** Fetches the distinct certificate fingerprints of a cluster's configured hosts. */
export async function fetchFingerprints(
  { host, port, alternatives = [] }: ClusterEndpoints,
  signal: AbortSignal,
): Promise<string[]> {
  const endpoints = [{ host, port }, ...alternatives];
  const certificates = await Promise.all(
    endpoints.map((endpoint) => fetchServerCertificate({ ...endpoint, signal })),
  );
  return [...new Set(certificates.map(({ sha256 }) => sha256))];
}

function assertExpectedFingerprints(
  received: readonly string[],
  { cluster, options }: { cluster: ClusterConfig; options: PinOptions },
): void {
  const formatted = received.join(', ');
  if (options.expect !== undefined && !areAllExpected(received, options.expect.split(/[,;]/)))
    throw new CommandFailed(
      'FINGERPRINT_MISMATCH',
      `The certificate fingerprint does not match --expect. Received: ${formatted}`,
    );
  const { id, tls } = cluster;
  if (options.replace || tls.mode !== 'fingerprint' || areAllExpected(received, [tls.sha256].flat())) return;
  const message = `The certificate does not match the pinned fingerprint. Received: ${formatted}. If the certificate was renewed, run: hub cluster pin ${id} --replace`;
  throw new CommandFailed('FINGERPRINT_MISMATCH', message);
}

/** Returns whether every received fingerprint is among the expected ones, which may use any notation. */
export function areAllExpected(received: readonly string[], expected: readonly string[]): boolean {
  const normalized = expected.map(parseFingerprint);
  return received.every((fingerprint) => normalized.includes(fingerprint));
}
