import { expect, test } from 'vitest';
import { z } from 'zod';
import { imageSourceSchema } from '../../../src/features/families/index.ts';

const fingerprint = 'AB12'.repeat(10);
const key = { url: 'https://example.test/key.asc', fingerprint };
const preset = { image: 'debian-13' };
const pinned = { url: 'https://example.test/x.qcow2', digest: `sha256:${'a'.repeat(64)}` };
const custom = { checksums: 'https://example.test/SHA256SUMS', pattern: 'x-*.qcow2' };
const parse = (source: object) => imageSourceSchema.safeParse({ cluster: 'lab', ...source });

test.each([
  preset,
  { ...preset, mirror: 'http://127.0.0.1:8080', schedule: '0 3 * * *' },
  { ...preset, mirror: 'http://[::1]/debian', packages: ['g++', 'nginx=1.2-3'] },
  { ...preset, options: { memory: 4096, sshkeys: ['ssh-ed25519 AAAA'] }, cloudConfig: { runcmd: [['ls']] } },
  { image: 'rocky-9', mirror: 'http://example.test', key: { file: '/etc/rocky.asc' } },
  { ...pinned, url: 'http://example.test/x.img' },
  { ...custom, checksums: 'http://example.test/SHA256SUMS', key },
])('the source %j is accepted and parses again to the same value', (source) => {
  const { data } = parse(source);
  expect(data).toMatchObject(source);
  expect(imageSourceSchema.parse(JSON.parse(JSON.stringify(data)))).toEqual(data);
});

test.each<[string, object]>([
  ['', {}],
  ['', { ...preset, ...pinned }],
  ['mirror', { ...preset, mirror: 'http://example.test' }],
  ['mirror', { ...preset, mirror: 'ftp://example.test' }],
  ['mirror', { ...preset, mirror: 'https://user:s3cret@example.test' }],
  ['mirror', { ...preset, mirror: 'https://user:1/s3cret@example.test' }],
  ['mirror', { ...preset, mirror: 'https://example.test/#s3cret' }],
  ['mirror', { ...custom, mirror: 'https://example.test' }],
  ['url', { ...pinned, url: 'https://example.test/?s3cret=x.qcow2' }],
  ['url', { ...pinned, url: 'https://example.test/x.qcow2.xz' }],
  ['url', { ...pinned, url: 'https://example.test/x.iso' }],
  ['digest', { url: pinned.url }],
  ['digest', { ...pinned, digest: `sha512:${'a'.repeat(64)}` }],
  ['checksums', { ...custom, checksums: 'http://example.test/SHA256SUMS' }],
  ['pattern', { checksums: custom.checksums }],
  ['pattern', { ...custom, pattern: '../x.qcow2' }],
  ['pattern', { ...custom, pattern: 'x-*' }],
  ['key', { ...preset, key }],
  ['key', { ...custom, signature: 'https://example.test/SHA256SUMS.asc' }],
  ['key', { ...custom, key: { fingerprint } }],
  ['key', { ...custom, key: { ...key, file: '/key.asc' } }],
  ['key.file', { ...custom, key: { fingerprint, file: 'key.asc' } }],
  ['key.fingerprint', { ...custom, key: { url: key.url } }],
  ['key.fingerprint', { ...custom, key: { ...key, fingerprint: 'AB12'.repeat(4) } }],
  ['options', { ...preset, options: { cipassword: 's3cret' } }],
  ['packages.0', { ...preset, packages: ['--force'] }],
  ['cloudConfig.power_state', { ...preset, cloudConfig: { power_state: {} } }],
  ['cloudConfig.runcmd', { ...preset, cloudConfig: { runcmd: 's3cret' } }],
  ['cloudConfig.runcmd.0', { ...preset, cloudConfig: { runcmd: [{ 'echo a': 's3cret' }] } }],
  ['cloudConfig.bootcmd', { ...preset, cloudConfig: { bootcmd: 's3cret' } }],
  ['cloudConfig.power_state', { ...preset, cloudConfig: '#cloud-config\npower_state: {}' }],
  ['cloudConfig', { ...preset, cloudConfig: '#cloud-config\npassword: "s3cret' }],
  ['cloudConfig', { ...preset, cloudConfig: '## template: jinja\n#cloud-config\nhostname: a' }],
  ['cloudConfig', { ...preset, cloudConfig: '/etc/s3cret' }],
  ['cloudConfig.file', { ...preset, cloudConfig: { file: '/etc/s3cret' } }],
  ['cloudConfig.redacted', { ...preset, cloudConfig: { redacted: true } }],
  ['schedule', { ...preset, schedule: 'daily' }],
])('an issue at "%s" rejects %j without revealing a secret', (path, source) => {
  const issues = parse(source).error?.issues ?? [];
  expect(issues.map((issue) => issue.path.join('.'))).toEqual([path]);
  expect(JSON.stringify(issues)).not.toContain('s3cret');
});

test('fingerprints and digests are normalized', () => {
  expect(parse({ ...custom, key: { ...key, fingerprint: 'ab12 '.repeat(10) } }).data?.key).toEqual(key);
  expect(parse({ ...pinned, digest: pinned.digest.toUpperCase() }).data?.digest).toBe(pinned.digest);
});

test('an unknown preset gets a suggestion', () => {
  expect(parse({ image: 'ubuntu-2404' }).error?.issues[0]?.message).toContain('"ubuntu-24.04"');
});

test('the schema converts to JSON Schema', () => {
  expect(z.toJSONSchema(imageSourceSchema, { io: 'input' }).required).toEqual(['cluster']);
});
