import type { Command } from 'commander';
import { chooseClustersFile } from '../../../config/clusters-file.ts';
import type { ClusterConfig } from '../../../config/config.ts';
import { writeFingerprint } from '../../../config/file-editor.ts';
import { reloadHint } from '../../../domain/reload.ts';
import { listEndpoints, type TlsTrust } from '../../../lib/endpoint.ts';
import { parseFingerprint } from '../../../lib/fingerprint.ts';
import {
  fetchServerCertificates,
  type HostCertificate,
  type ServerCertificate,
} from '../../../proxmox/http/tls.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks, writeJson, writeLine } from '../../output/writer.ts';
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
  readonly yes?: boolean;
}

const pinHelp = `\nAfter pinning, only this certificate is accepted. Verify the fingerprint with\n"pvenode cert info" on a node, or pass it with --expect. A certificate that\na trusted authority signed for the host is not pinned.\n`;

export function registerPin(group: Command, context: CliContext): void {
  const command = group
    .command('pin')
    .description("save a cluster's certificate fingerprint in the clusters file")
    .argument('<cluster>', 'cluster ID')
    .option('--expect <sha256>', 'fail unless the certificate has this fingerprint')
    .option('--replace', 'replace the pinned fingerprints, after confirmation')
    .option('--yes', 'skip confirmation, as --expect does')
    .option('--json', 'print JSON')
    .addHelpText('after', pinHelp);
  addStoreOptions(command).action((id: string, options: PinOptions) => pin(id, options, context));
}

/** Saves the fingerprints of a cluster's certificates, and prints them. */
export async function pin(id: string, options: PinOptions, context: CliContext): Promise<void> {
  const [cluster] = selectConfiguredClusters(loadSettings(context, options), id);
  if (!cluster) return;
  const { tls } = cluster;
  const { certificates, failures } = await fetchServerCertificates(listEndpoints(cluster), {
    signal: context.signal,
    ca: tls.mode === 'ca' ? tls.ca : undefined,
  });
  if (certificates.length === 0) throw createUnreachableError(failures);
  assertExpectedFingerprints(listFingerprints(certificates), { cluster, options });
  if (options.replace) await confirmReplacement(certificates, { cluster, options }, context);
  const pins = choosePins(tls, { certificates, isComplete: failures.length === 0, replace: options.replace });
  const { file } = chooseClustersFile(overrideEnvironment(context.environment, options), context.folder);
  const isChanged = pins.length > 0 || tls.mode === 'fingerprint' || tls.mode === 'insecure';
  const isWritten = isChanged && writeFingerprint(file, id, pins);
  const { stdout, stderr } = context;
  const warnings = failures.map((failure) =>
    createNote(
      styled('yellow', '!'),
      `Cannot connect to ${failure}. Earlier pins are kept. When the host is back, run this command again.`,
    ),
  );
  if (options.json) {
    const fingerprint = pins.length > 1 ? pins : (pins[0] ?? null);
    writeJson(stdout, { clusterId: id, fingerprint, file: isWritten ? file : null });
  } else if (pins.length > 0) {
    const from = 'This cluster is configured by environment variables. Set PVE_FINGERPRINT to';
    writeBlocks(context, [isWritten ? `${file}: ${id} is pinned to` : from, ...pins]);
  } else {
    writeLine(stdout, `A trusted authority signed the certificate, so ${id} needs no pin.`);
    if (isWritten) writeLine(stdout, `${file}: ${id} now accepts renewed certificates.`);
    else if (isChanged) writeLine(stdout, 'Unset PVE_FINGERPRINT, PVE_CA_FILE and PVE_VERIFY.');
  }
  const next = isChanged ? [isWritten ? reloadHint : 'Then restart the server.'] : [];
  writeBlocks({ ...context, stdout: options.json ? stderr : stdout }, [...warnings, ...next]);
}

/** Shows each host's fingerprint, and asks whether to trust them unless `--expect` or `--yes` has answered that. */
async function confirmReplacement(
  certificates: readonly HostCertificate[],
  { cluster: { id, tls }, options }: { cluster: ClusterConfig; options: PinOptions },
  context: CliContext,
): Promise<void> {
  const pinned = tls.mode === 'fingerprint' ? [tls.sha256].flat() : [];
  if (!options.json)
    writeBlocks({ ...context, stdout: context.stderr }, [
      ...certificates.flatMap(({ endpoint, sha256 }) => [
        `${endpoint} (${areAllExpected([sha256], pinned) ? 'unchanged' : 'new'})`,
        sha256,
      ]),
      '',
      'Compare each fingerprint with "pvenode cert info" on its node.',
      'Unlike a pin, ca_file (a copy of /etc/pve/pve-root-ca.pem) survives renewals.',
    ]);
  if (options.expect !== undefined) return;
  await confirmByName(
    { options, action: `trust the current certificates of cluster ${id}`, names: [id] },
    context,
  );
}

/**
 * Chooses the fingerprints to save, or none if every certificate verifies. Only `replace` removes existing pins, and
 * only if every host answered (`isComplete`), because the file does not say which pin belongs to which host.
 */
export function choosePins(
  tls: TlsTrust,
  seen: {
    certificates: readonly Pick<ServerCertificate, 'sha256' | 'isVerified'>[];
    isComplete: boolean;
    replace?: boolean;
  },
): string[] {
  const { certificates, isComplete, replace } = seen;
  const earlier = tls.mode === 'fingerprint' ? [tls.sha256].flat() : [];
  const isDroppable = earlier.length === 0 || (isComplete && replace);
  if (isDroppable && certificates.every(({ isVerified }) => isVerified)) return [];
  return [...new Set([...listFingerprints(certificates), ...(isComplete ? [] : earlier)])];
}

/** Lists the distinct fingerprints. */
export function listFingerprints(certificates: readonly Pick<ServerCertificate, 'sha256'>[]): string[] {
  return [...new Set(certificates.map(({ sha256 }) => sha256))];
}

/** @param failures - The failures of `fetchServerCertificates`. */
export function createUnreachableError(failures: readonly string[]): CommandFailed {
  const message = `Cannot connect to ${failures.join('; ')}. Check the address, the port and the firewall.`;
  return new CommandFailed('UNREACHABLE', message);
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
  const message = `The certificate does not match the pinned fingerprint. Received: ${formatted}. If the certificate was renewed, run: template-hub cluster pin ${id} --replace`;
  throw new CommandFailed('FINGERPRINT_MISMATCH', message);
}

/** Returns whether every received fingerprint is among the expected ones, which may use any notation. */
export function areAllExpected(received: readonly string[], expected: readonly string[]): boolean {
  const normalized = expected.map(parseFingerprint);
  return received.every((fingerprint) => normalized.includes(fingerprint));
}
