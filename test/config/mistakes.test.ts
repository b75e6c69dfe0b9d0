/** Tests what an administrator is told about mistakes in the clusters file. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createTempFolder, runHubInProcess } from '../cli/support.ts';

const temp = createTempFolder();
afterAll(() => temp.remove());

/** Four lines, so that whatever follows starts in line 5. */
const valid = 'clusters:\n  - id: lab\n    host: 127.0.0.1:1\n    token: hub@pve!hub=1\n';
const family = 'name: x, originals: { names: [x] }';

function run(text: string, { file = 'lab.yaml', command = ['config', 'check'] } = {}) {
  writeFileSync(join(temp.folder, file), text);
  return runHubInProcess(command, { folder: temp.folder, environment: { CLUSTERS_FILE: file } });
}

test.each([
  ['    replicaton:\n      paused: true', '"replication"'],
  ['    Replication: {}', '"replication"'],
  ['    policy: { paused: true }', '"replication"'],
  ['    paused: true', '"replication"'],
  ['    trsut: { pools: [golden] }', '"trust"'],
  ['    families: []', 'top level'],
  ['replication: { paused: true }', 'entry'],
  ['familes: []', '"families"'],
  ['familes: [{ keep: &keep { days: 1 } }, { keep: *keep }]', '"families"'],
  ['replication: &unused { paused: true }', 'entry'],
  ['link: []', '"links"'],
])('the misspelled or misplaced key in %j fails the check', async (text, hint) => {
  const { code, stderr } = await run(valid + text);
  expect(code).toBe(1);
  expect(stderr).toMatch(new RegExp(`line 5: .*${hint}`));
});

test('a misspelled policy stops the start', async () => {
  const { code, stderr } = await run(`${valid}    replicaton: {}`, { command: ['serve', '--port', '0'] });
  expect(code).toBe(1);
  expect(stderr).toContain('line 5: [0].replicaton');
});

test('a file with every cluster setting of the legacy portal loads', async () => {
  const others = `cluster_id is_default is_active allow_vm_deployment allow_template_sync allow_iso_sync
    auto_shutdown_enabled priority default_storage template_storage iso_storage qcow2_template_path
    qcow2_images_path admin_group admin_users arp_subnets vm_cache_ttl enable_ip_lookup
    enable_ip_persistence description created_at updated_at`.split(/\s+/);
  const entry = { id: 'a', name: 'A', host: '127.0.0.1', user: 'root@pam', password: 'x', verify_ssl: false };
  const text = JSON.stringify([{ ...entry, ...Object.fromEntries(others.map((key) => [key, null])) }]);
  expect(await run(text, { file: 'lab.json' })).toMatchObject({ code: 0 });
});

test('a top-level key may hold a YAML anchor or name the schema', async () => {
  const text = `$schema: x\nreplication: &policy { paused: true }\n${valid}    replication: *policy`;
  expect(await run(text)).toMatchObject({ code: 0, stdout: expect.not.stringContaining('warning') });
});

test.each([
  ['    replication:\n      templates:\n        exclude: [hunter2]', 7, 'mapping.*names, tags, pools, vmids'],
  ['    replication:\n      nodes:\n        exclude: hunter2', 7, 'list'],
  ['    replication:\n      mode: hunter2', 6, 'ALL_NODES, SELECTED, ON_DEMAND'],
  ['    replication:\n      paused: hunter2', 6, 'true or false'],
  ['    replication:\n      reservePercent: 91', 6, 'from 0 to 90'],
  ['    replication:\n      hunter2: 1', 6, 'paused, mode'],
  ['    replication:\n      storage:\n        pve1.lan: [hunter2]', 7, 'string'],
  ['    replication:\n      vmidRange:\n        first: 100', 6, 'last: is missing.*whole number'],
  ['    replication: { tags: { add: [hunter2], remove: [hunter2] } }', 5, '"remove"'],
  ['    trust: { pools: [hunter2] }\n    teachers: { pools: [hunter2] }', 6, 'trusted pool'],
  ['    port: hunter2', 5, 'from 1 to 65535'],
  ['    password: *hunter2', 5, 'alias'],
  ['  - id: b\n    hosts: https://hunter2', 6, 'list of hosts'],
  ['  - host: localhost', 5, 'id: is missing'],
  ['  - hunter2', 5, 'mapping'],
  ['  - id: hunter2\n  - id: hunter2', 6, 'same id'],
  ['links: hunter2', 5, 'list'],
  ['links:\n  - from: lab\n    to: hunter2\n    token: a@pve!hub=1', 7, 'configured cluster'],
  ['families:\n  - name: x\n    source: { cluster: hunter2, image: debian-13 }', 7, 'configured cluster'],
  [`families:\n  - { ${family}, version: { pattern: (hunter2 } }`, 6, 'regular expression'],
  [`families:\n  - { ${family}, keep: hunter2 }`, 6, 'keep: must be a mapping'],
  ['policy: &policy\n  paused: hunter2\nlinks: *policy', 7, 'list'],
])('the error for %j gives line %i and the expected form, but no value', async (text, line, form) => {
  const { stderr } = await run(valid + text);
  expect(stderr).toMatch(new RegExp(`line ${line}: .*${form}`));
  expect(stderr).not.toContain('hunter2');
});

test.each([
  ['[\n\t{\n\t\t"port": true, "name": 1\n\t}\n]', 3],
  ['[\n{\n"id": hunter2\n}\n]', 3],
  ['[\n{},\n]\n\n', 3],
  ['[\n{},', 2],
  ['{\n"clusters": 1}', 2],
])('the error for the JSON %j gives line %i', async (text, line) => {
  expect((await run(text, { file: 'lab.json' })).stderr).toContain(`line ${line}: `);
});
