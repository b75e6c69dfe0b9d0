/** The legacy application's clusters file usually has `verify_ssl: false`, so its migration offers to pin certificates. */
import { existsSync } from 'node:fs';
import { chooseClustersFile } from '../../../config/clusters-file.ts';
import { ConfigError } from '../../../config/errors.ts';
import { listEndpoints } from '../../../lib/endpoint.ts';
import { fetchServerCertificates } from '../../../proxmox/http/tls.ts';
import { toSingleLine } from '../../../telemetry/printable.ts';
import { ask, canPrompt } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks } from '../../output/writer.ts';
import {
  loadSettings,
  overrideEnvironment,
  selectConfiguredClusters,
  type SettingOptions,
} from '../../settings.ts';
import { listFingerprints, pin } from './pin.ts';

/** Lists the IDs of the clusters whose certificate is not checked. */
export function listUnverifiedClusters(options: SettingOptions, context: CliContext): string[] {
  try {
    return loadSettings(context, options).clusters.flatMap(({ id, tls }) =>
      tls.mode === 'insecure' ? id : [],
    );
  } catch (error) {
    // Nothing connects with an invalid configuration, and `import` needs no credentials.
    if (error instanceof ConfigError) return [];
    throw error;
  }
}

/**
 * Shows a cluster's fingerprints, asks whether to pin them, and pins them. Does nothing if prompting is impossible, or
 * if there is no clusters file in which to save the pin.
 *
 * @throws {CommandFailed} If the answer is yes: `UNREACHABLE` if the certificate cannot be fetched, and
 * `FINGERPRINT_MISMATCH` if it is not the one that was shown.
 */
export async function offerPin(id: string, options: SettingOptions, context: CliContext): Promise<void> {
  const { file } = chooseClustersFile(overrideEnvironment(context.environment, options), context.folder);
  if (!canPrompt(options, context) || !existsSync(file)) return;
  const endpoints = selectConfiguredClusters(loadSettings(context, options), id).flatMap(listEndpoints);
  const { certificates } = await fetchServerCertificates(endpoints, { signal: context.signal });
  const terminal = { ...context, stdout: context.stderr };
  writeBlocks(terminal, [
    '',
    `Cluster ${toSingleLine(id)} has "verify_ssl: false", so whoever answers at its`,
    'address gets its credentials. A pin accepts only its present certificate.',
    'Compare each fingerprint with "pvenode cert info" on its node.',
    ...certificates.flatMap(({ endpoint, sha256 }) => [endpoint, sha256]),
  ]);
  if (/^no?$/i.test(await ask('Pin that certificate? [Y/n]', options, context))) return;
  await pin(id, { ...options, expect: listFingerprints(certificates).join(',') }, context);
}
