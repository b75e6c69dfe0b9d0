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
  const chosen = chooseClustersFile(overrideEnvironment(context.environment, options));
  const file = resolve(context.folder, chosen.file);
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
async function fetchFingerprints(
  { host, port, alternatives = [] }: ClusterConfig,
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

function areAllExpected(received: readonly string[], expected: readonly string[]): boolean {
  const normalized = expected.map(parseFingerprint);
  return received.every((fingerprint) => normalized.includes(fingerprint));
}

/**
 * Saves a cluster's fingerprints in a JSON or YAML clusters file, preserving comments and symbolic links.
 *
 * @returns False if the file or the cluster entry does not exist.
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

/**
 * Replaces a file atomically. Any leftover temporary file is deleted first, because it could be a symbolic
 * link.
 */
function replaceFile(file: string, text: string): void {
  const temporaryFile = `${file}.new`;
  rmSync(temporaryFile, { force: true });
  writeFileSync(temporaryFile, text, { mode: statSync(file).mode, flag: 'wx' });
  copyOwnership(temporaryFile, file);
  renameSync(temporaryFile, file);
}
