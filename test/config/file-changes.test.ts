import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { loadConfig } from '../../src/config/loader.ts';
import { familySchema } from '../../src/features/families/index.ts';
import { linkRulesSchema } from '../../src/features/links/index.ts';
import { replicationPolicySchema } from '../../src/features/placements/index.ts';

const text = `
clusters:
  - id: lab
    host: 127.0.0.1:1
    token: hub@pve!hub=lab-5ecret
    headers: { x-key: header-5ecret }
    trusted_copies: { '100': aaaaaaaaaaaaaaaa }
    replication: { schedule: '0 3 * * *', nodes: { exclude: [pve3] } }
  - { id: edge, host: 127.0.0.1:2 }
families:
  - name: debian
    source: { image: debian-13, cluster: lab, cloudConfig: { timezone: UTC } }
links:
  - { from: lab, to: edge, token: link@pve!lab=link-5ecret, bridge: vmbr1 }
`;

function load() {
  const folder = mkdtempSync(join(tmpdir(), 'hub-changes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, content: string) => writeFileSync(join(folder, name), content);
  write('clusters.yaml', text);
  write('token', 'hub@pve!hub=edge-5ecret');
  const environment = { PVE_TOKEN_EDGE_FILE: 'token' };
  const schemas = { replication: replicationPolicySchema, family: familySchema, linkRules: linkRulesSchema };
  return { write, environment, ...loadConfig({ environment, folder, ...schemas }) };
}

test('comments, formatting and a later change of the environment are not changes', () => {
  const { write, environment, findFileChanges } = load();
  write('clusters.yaml', `# A comment\n${JSON.stringify(parse(text), null, 4)}`);
  environment.PVE_TOKEN_EDGE_FILE = 'other';
  expect(findFileChanges?.()).toEqual([]);
});

test.each([
  ['pve3', 'pve2'],
  ['lab-5ecret', 'new-5ecret'],
  ['header-5ecret', 'new-5ecret'],
  ['link-5ecret', 'new-5ecret'],
  ['vmbr1', 'vmbr2'],
  ['UTC', 'CET'],
  ["'100'", "'101'"],
])('replacing %s with %s is a change, which is described without secrets', (before, after) => {
  const { write, findFileChanges } = load();
  write('clusters.yaml', text.replace(before, after));
  expect(findFileChanges?.()).toEqual([expect.stringContaining('changed')]);
  expect(findFileChanges?.().join()).not.toContain('5ecret');
});

test("a new secret in a cluster's secret file is a change", () => {
  const { write, findFileChanges } = load();
  write('token', 'hub@pve!hub=new-5ecret');
  expect(findFileChanges?.()).toEqual(['cluster edge: changed credential']);
});

test('a cluster from the environment has no file to compare', () => {
  const environment = { PVE_HOST: '127.0.0.1', PVE_TOKEN: 'hub@pve!hub=5ecret' };
  expect(loadConfig({ environment, folder: import.meta.dirname }).findFileChanges).toBeUndefined();
});
