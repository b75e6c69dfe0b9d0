import { lstatSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { appendCluster, writeFingerprint, writeToken } from '../../src/config/file-editor.ts';
import { createTempFolder } from '../cli/support.ts';

const temp = createTempFolder();
const file = join(temp.folder, 'clusters.yaml');

afterEach(() => rmSync(file, { force: true }));
afterAll(() => temp.remove());

function pinIn(text: string, id = 'lab'): string {
  const path = text.startsWith('#') ? file : join(temp.folder, 'clusters.json');
  writeFileSync(path, text, { mode: 0o600 });
  expect(writeFingerprint(path, id, ['AB:CD'])).toBe(true);
  expect(statSync(path).mode & 0o777).toBe(0o600);
  return readFileSync(path, 'utf8');
}

it('writeFingerprint adds the fingerprint to a YAML file and preserves comments', () => {
  expect(
    pinIn('# ours\nclusters:\n  - id: lab # main\n    host: pve1\n  - id: other\n    host: pve2\n'),
  ).toBe(
    '# ours\nclusters:\n  - id: lab # main\n    host: pve1\n    fingerprint: AB:CD\n  - id: other\n    host: pve2\n',
  );
});

it('writeFingerprint replaces the fingerprint in a JSON file and keeps the JSON valid', () => {
  const entries = [
    { id: 'lab', host: 'pve1', fingerprint: 'old' },
    { id: 'other', host: 'pve2' },
  ];
  expect(JSON.parse(pinIn(JSON.stringify(entries)))).toEqual([
    { ...entries[0], fingerprint: 'AB:CD' },
    entries[1],
  ]);
  expect(JSON.parse(pinIn(JSON.stringify({ clusters: entries }), 'other'))).toMatchObject({
    clusters: [entries[0], { id: 'other', fingerprint: 'AB:CD' }],
  });
});

it('writeFingerprint returns false if the file or cluster does not exist', () => {
  expect(writeFingerprint(join(temp.folder, 'none'), 'lab', ['AB:CD'])).toBe(false);
  writeFileSync(file, '[]');
  expect(writeFingerprint(file, 'lab', ['AB:CD'])).toBe(false);
});

it('writeFingerprint never writes through a symlinked temporary file', () => {
  const [link, other] = [join(temp.folder, 'link'), join(temp.folder, 'other')];
  writeFileSync(file, '- id: lab\n');
  writeFileSync(other, 'untouched');
  symlinkSync(file, link);
  symlinkSync(other, `${file}.new`);
  expect(writeFingerprint(link, 'lab', ['AB:CD'])).toBe(true);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(readFileSync(file, 'utf8')).toContain('AB:CD');
  expect(readFileSync(other, 'utf8')).toBe('untouched');
});

it.each([
  '# ours\nclusters:\n  - id: a\nlinks: [x]\n',
  '{clusters: [{id: a}], links: [x]} # ours\n',
  'all: &all [{id: a}] # ours\nclusters: *all\nlinks: [x]\n',
])('appendCluster preserves the content and comments of %j', (text) => {
  writeFileSync(file, text);
  const entry = { id: '007', host: '[::1]:8006', replication: { templates: { include: { names: ['*'] } } } };
  appendCluster(file, entry);
  const written = readFileSync(file, 'utf8');
  expect(written).toContain('# ours');
  expect(parse(written)).toMatchObject({ clusters: [{ id: 'a' }, entry], links: ['x'] });
});

it('an edit keeps the spelling of values, on which their meaning to cloud-init depends', () => {
  const families =
    'families:\n  - cloudConfig: [ 0755, 0o17, 1e3, 1.50, +1, 12345678901234567890, no, "no" ]\n';
  expect(pinIn(`# ours\nclusters:\n  - id: lab\n${families}`)).toContain(families);
  appendCluster(file, { id: 'new', port: 8006 });
  expect(readFileSync(file, 'utf8')).toContain(`port: 8006\n${families}`);
});

it.each([
  ['removes the password', 'old', { id: 'lab', token: 'new' }],
  [
    'keeps a password that other entries may refer to',
    '&shared old',
    { id: 'lab', password: 'old', token: 'new' },
  ],
])('writeToken %s', (_name, password, expected) => {
  writeFileSync(file, `clusters:\n  - id: lab\n    password: ${password}\n`);
  expect(writeToken(file, 'lab', 'new')).toBe(true);
  expect(parse(readFileSync(file, 'utf8'))).toEqual({ clusters: [expected] });
});
