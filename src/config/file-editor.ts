/** Edits a JSON or YAML clusters file, preserving its other content, comments, owner and symbolic links. */
import { chmodSync, existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import {
  Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  visit,
  type YAMLSeq,
  type Tags,
  type YAMLMap,
} from 'yaml';
import { withAccessTo } from '../lib/data-owner.ts';
import { copyOwnership, privateFileMode } from '../lib/file-permissions.ts';
import { maxYamlBytes } from '../lib/input-limits.ts';
import { locatePackageFile } from '../lib/package-files.ts';
import { parseYaml } from '../lib/yaml.ts';
import { isYamlFile } from './clusters-file.ts';
import { ConfigError } from './errors.ts';
import { readTextFile } from './text-file.ts';

const header = [
  `yaml-language-server: $schema=${locatePackageFile('clusters.schema.json')}`,
  'Template Hub configuration. Keep this file private: it contains API tokens.',
  'After a change, run "template-hub config check", then restart the server or send SIGHUP.',
];

const keyComments: Readonly<Record<string, readonly string[]>> = {
  host: ['Address of a node, or a list of nodes for failover.'],
  fingerprint: ['After a certificate renewal, run: template-hub cluster pin <id> --replace'],
  trust: ['Only originals that match this rule are replicated, whatever their permissions.'],
  trusted_copies: [
    'The first scan trusts only these existing copies. Use "template-hub template adopt" for others.',
  ],
  paused: ['Nothing is copied while "paused" is true.'],
  mode: ['ALL_NODES, SELECTED (requires templates.include) or ON_DEMAND.'],
  names: ['Template names, with the wildcards * and ?. Cloud images match *-20??????.*'],
  vmidRange: ['VMIDs for new replicas.'],
  sharedStorage: ['"skip" or "replicate" templates that nodes reach on shared storage.'],
};

/**
 * Appends a cluster, with comments if the file is YAML. Creates a missing file. Sets mode 0600.
 *
 * @throws {ConfigError} If the existing file is not a valid clusters file.
 */
export function appendCluster(file: string, entry: object): void {
  const document = existsSync(file) ? readDocument(file) : createDocument();
  const list = findClusterList(document);
  if (!list || document.errors.length > 0)
    throw new ConfigError([
      { where: file, message: 'has no valid list of clusters; run: template-hub config check' },
    ]);
  const node = document.createNode(entry);
  visit(node, {
    Pair: (_index, { key }) => {
      if (isScalar(key)) key.commentBefore = formatComment(keyComments[String(key.value)]);
    },
  });
  node.spaceBefore = list.items.length > 0;
  list.flow = false;
  list.add(node);
  saveDocument(file, document, privateFileMode);
}

/**
 * Saves a cluster's certificate fingerprints. An empty list restores verification by the authorities that Node trusts.
 *
 * @returns False if the file or the cluster entry does not exist.
 */
export function writeFingerprint(file: string, clusterId: string, fingerprints: readonly string[]): boolean {
  return editEntry(file, clusterId, (entry) => {
    if (fingerprints.length === 0)
      for (const key of ['fingerprint', 'ca_file', 'verify_ssl']) entry.delete(key);
    else entry.set('fingerprint', fingerprints.length === 1 ? fingerprints[0] : fingerprints);
    return true;
  });
}

/**
 * Replaces a cluster's hosts, each given as `host:port`, and its pins if there are any.
 *
 * @returns False if the file or the cluster entry does not exist.
 */
export function writeHosts(
  file: string,
  clusterId: string,
  hosts: readonly string[],
  pins: readonly string[],
): boolean {
  return editEntry(file, clusterId, (entry) => {
    entry.set('host', hosts.length === 1 ? hosts[0] : hosts);
    entry.delete('port');
    if (pins.length > 0) entry.set('fingerprint', pins.length === 1 ? pins[0] : pins);
    return true;
  });
}

/**
 * Replaces a cluster's credentials with an API token.
 *
 * @returns False if the file holds no credentials of the cluster. A secret that is kept elsewhere stays out of it.
 */
export function writeToken(file: string, clusterId: string, token: string): boolean {
  return editEntry(file, clusterId, (entry) => {
    if (!entry.has('token') && !entry.has('password')) return false;
    entry.set('token', token);
    // Other entries may refer to a password that has an anchor.
    if (!entry.get('password', true)?.anchor) entry.delete('password');
    return true;
  });
}

/** Saves the file if it has the entry and `edit` returns true. */
function editEntry(file: string, clusterId: string, edit: (entry: YAMLMap) => boolean): boolean {
  if (!existsSync(file)) return false;
  const document = readDocument(file);
  const entries = findClusterList(document)?.items.filter((item) => isMap(item));
  const entry = entries?.find((candidate) => String(candidate.get('id')) === clusterId);
  if (!entry || !edit(entry)) return false;
  saveDocument(file, document, withAccessTo(file, () => statSync(file)).mode);
  return true;
}

function readDocument(file: string): Document {
  return parseYaml(readTextFile(file, maxYamlBytes), { customTags: keepNumberSpelling }).document;
}

/** By default, `0755` would be written as `755`, which is another number in a cloud-config. */
function keepNumberSpelling(tags: Tags): Tags {
  return tags.map((tag) => {
    if (typeof tag === 'string' || tag.collection || !/:(int|float)$/.test(tag.tag)) return tag;
    return { ...tag, stringify: ({ source, value }) => source ?? String(value) };
  });
}

function createDocument(): Document {
  const document = new Document({ clusters: [] });
  document.commentBefore = formatComment(header);
  return document;
}

function formatComment(lines: readonly string[] | undefined): string | null {
  return lines?.map((line) => ` ${line}`).join('\n') ?? null;
}

function findClusterList(document: Document): YAMLSeq | undefined {
  const node = isSeq(document.contents) ? document.contents : document.get('clusters');
  const list = isAlias(node) ? node.resolve(document) : node;
  return isSeq(list) ? list : undefined;
}

function saveDocument(file: string, document: Document, mode: number): void {
  const text = isYamlFile(file)
    ? document.toString({ lineWidth: 0 })
    : `${JSON.stringify(document.toJS(), undefined, 2)}\n`;
  replaceFile(file, text, mode);
}

/** Replaces a file atomically and keeps its owner. The mode applies regardless of the umask. */
export function replaceFile(file: string, text: string, mode: number): void {
  withAccessTo(file, () => {
    const exists = existsSync(file);
    const target = exists ? realpathSync(file) : file;
    const temporaryFile = `${target}.new`;
    // A leftover temporary file could be a symbolic link.
    rmSync(temporaryFile, { force: true });
    writeFileSync(temporaryFile, text, { mode, flag: 'wx', flush: true });
    chmodSync(temporaryFile, mode);
    if (exists) copyOwnership(temporaryFile, target);
    renameSync(temporaryFile, target);
  });
}
