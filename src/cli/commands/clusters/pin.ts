import { existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { isMap, isSeq, parseDocument, type YAMLMap } from 'yaml';
import type { ClusterConfig } from '../../../config/config.ts';
import { chooseClustersFile } from '../../../config/environment.ts';
import { readTextFile } from '../../../config/text-file.ts';
import { copyOwnership } from '../../../lib/file-permissions.ts';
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
  readonly json?: boolean;
}

const pinHelp = `
From then on only this very certificate is accepted. Compare the fingerprint
with "pvenode cert info" on a node, or give it with --expect.
`;

/** `hub cluster pin`: writes the fingerprint of a cluster's certificate into the clusters file. */
export function registerPin(group: Command, surroundings: CliContext): void {
  const command = group
    .command('pin')
    .description("write the fingerprint of a cluster's certificate into the clusters file")
    .argument('<cluster>', 'id of a configured cluster')
    .option('--expect <sha256>', 'only if the certificate has this fingerprint')
    .option('--replace', 'even if another fingerprint is pinned')
    .option('--json', 'print JSON')
    .addHelpText('after', pinHelp);
  addStoreOptions(command).action((id: string, options: PinOptions) => pin(id, options, surroundings));
}

async function pin(id: string, options: PinOptions, surroundings: CliContext): Promise<void> {
  const [cluster] = selectConfiguredClusters(loadSettings(surroundings, options), id);
  if (!cluster) return;
  const shown = await fetchFingerprints(cluster, surroundings.signal);
  assertExpectedFingerprints(shown, { cluster, options });
  const chosen = chooseClustersFile(overrideEnvironment(surroundings.environment, options));
  const file = resolve(surroundings.folder, chosen.file);
  const isWritten = writeFingerprint(file, id, shown);
  const { stdout } = surroundings;
  if (options.json) {
    const [fingerprint, ...others] = shown;
    const all = others.length > 0 ? shown : fingerprint;
    return writeJson(stdout, { clusterId: id, fingerprint: all, file: isWritten ? file : null });
  }
  const from = 'The cluster comes from the environment: set PVE_FINGERPRINT to';
  writeLine(stdout, isWritten ? `${file}: ${id} is pinned to` : from);
  for (const fingerprint of shown) writeLine(stdout, fingerprint);
}

/** Of each node that the configuration names; they may share a certificate. */
async function fetchFingerprints(
  { host, port, alternatives = [] }: ClusterConfig,
  signal: AbortSignal,
): Promise<string[]> {
  const places = [{ host, port }, ...alternatives];
  const certificates = await Promise.all(places.map((place) => fetchServerCertificate({ ...place, signal })));
  return [...new Set(certificates.map(({ sha256 }) => sha256))];
}

function assertExpectedFingerprints(
  shown: readonly string[],
  { cluster, options }: { cluster: ClusterConfig; options: PinOptions },
): void {
  const told = shown.join(', ');
  if (options.expect !== undefined && !areAllExpected(shown, options.expect.split(/[,;]/)))
    throw new CommandFailed(
      'FINGERPRINT_MISMATCH',
      `the certificate has another fingerprint than expected: ${told}`,
    );
  const { id, tls } = cluster;
  if (options.replace || tls.mode !== 'fingerprint' || areAllExpected(shown, [tls.sha256].flat())) return;
  const message = `another fingerprint is pinned than the certificate has: ${told}. If it was renewed: hub cluster pin ${id} --replace`;
  throw new CommandFailed('FINGERPRINT_MISMATCH', message);
}

function areAllExpected(shown: readonly string[], expected: readonly string[]): boolean {
  const known = expected.map(parseFingerprint);
  return shown.every((fingerprint) => known.includes(fingerprint));
}

/**
 * Writes a cluster's fingerprint (a list where its nodes have several) into a clusters file, JSON or YAML, leaving everything else (a YAML file's comments as
 * well) as it is; a symbolic link stays one. False when the file, or the cluster in it, is not there.
 */
export function writeFingerprint(file: string, clusterId: string, fingerprints: readonly string[]): boolean {
  if (!existsSync(file)) return false;
  const text = readTextFile(file);
  const document = parseDocument(text);
  const list = isSeq(document.contents) ? document.contents : document.get('clusters');
  const entries = isSeq(list) ? list.items.filter((item): item is YAMLMap => isMap(item)) : [];
  const entry = entries.find((candidate) => String(candidate.get('id')) === clusterId);
  if (!entry) return false;
  entry.set('fingerprint', fingerprints.length === 1 ? fingerprints[0] : fingerprints);
  const isJson = /^\s*[[{]/.test(text);
  const written = isJson ? `${JSON.stringify(document.toJS(), undefined, 2)}\n` : document.toString();
  replaceFile(realpathSync(file), written);
  return true;
}

/** The new file beside it is always made anew: what lies there may be a link to something else. */
function replaceFile(file: string, text: string): void {
  const beside = `${file}.new`;
  rmSync(beside, { force: true });
  writeFileSync(beside, text, { mode: statSync(file).mode, flag: 'wx' });
  copyOwnership(beside, file);
  renameSync(beside, file);
}
