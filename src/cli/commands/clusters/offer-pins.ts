/** The legacy application's clusters file usually has `verify_ssl: false`, so its migration offers to pin certificates. */
import { existsSync } from 'node:fs';
import { chooseClustersFile } from '../../../config/clusters-file.ts';
import { ConfigError } from '../../../config/errors.ts';
import { toSingleLine } from '../../../telemetry/printable.ts';
import { ask, canPrompt } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks } from '../../output/writer.ts';
import { loadSettings, overrideEnvironment, type SettingOptions } from '../../settings.ts';
import { pin } from './pin.ts';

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
 * Asks whether to pin a cluster's certificate, and pins it. Does nothing if prompting is impossible, or if there is no
 * clusters file in which to save the pin.
 *
 * @throws {CommandFailed} `UNREACHABLE` if the answer is yes, and the certificate cannot be fetched.
 */
export async function offerPin(id: string, options: SettingOptions, context: CliContext): Promise<void> {
  const { file } = chooseClustersFile(overrideEnvironment(context.environment, options), context.folder);
  if (!canPrompt(options, context) || !existsSync(file)) return;
  const terminal = { ...context, stdout: context.stderr };
  writeBlocks(terminal, [
    '',
    `Cluster ${toSingleLine(id)} has "verify_ssl: false", so whoever answers at its`,
    'address gets its credentials. A pin accepts only its present certificate.',
  ]);
  if (/^no?$/i.test(await ask('Pin that certificate? [Y/n]', options, context))) return;
  await pin(id, options, context);
  writeBlocks(terminal, ['To check a fingerprint, run "pvenode cert info" on its node.']);
}
