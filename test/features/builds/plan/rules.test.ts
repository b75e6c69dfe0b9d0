import { expect, test } from 'vitest';
import { nameVersion } from '../../../../src/features/builds/plan/decision.ts';
import { createRecipe, hashSettings } from '../../../../src/features/builds/recipe.ts';
import { imageSourceSchema } from '../../../../src/features/families/index.ts';

const recipeOf = (source: object) =>
  createRecipe(imageSourceSchema.parse({ cluster: 'lab', image: 'debian-13', ...source }));

test.each([
  { used: [], taken: [], expected: '20261225.1' },
  { used: ['20261224.7', '1.2.3'], taken: [], expected: '20261225.1' },
  { used: ['20261225.9', '20261225.10'], taken: [], expected: '20261225.11' },
  { used: ['20270101.1'], taken: [], expected: '20270101.2' },
  { used: [], taken: ['20261225.1'], expected: '20261225.2' },
])('the version after $used is $expected if the names $taken are taken', ({ used, taken, expected }) => {
  const isTaken = (version: string) => taken.some((name) => name === version);
  expect(nameVersion(new Date('2026-12-25T23:59:00Z'), used, isTaken)).toBe(expected);
});

test('the recipe hash ignores key order and where the build runs', () => {
  const hash = hashSettings(recipeOf({ cloudConfig: { a: 1, b: { c: 2, d: 3 } } }));
  expect(
    hashSettings(recipeOf({ cloudConfig: { b: { d: 3, c: 2 }, a: 1 }, node: 'pve2', storage: 'fast' })),
  ).toBe(hash);
});

test.each([
  { diskGiB: 20 },
  { packages: ['git'] },
  { options: { cores: 4 } },
  { cloudConfig: { a: 1 } },
  { bootTest: false },
])('the recipe hash changes with %j', (change) =>
  expect(hashSettings(recipeOf(change))).not.toBe(hashSettings(recipeOf({}))),
);

test('the default CPU type and guest agent depend on the preset, and can be overridden', () => {
  expect(recipeOf({}).options).toMatchObject({ cpu: 'x86-64-v2-AES', agent: false });
  expect(recipeOf({ image: 'rocky-10' }).options).toMatchObject({ cpu: 'x86-64-v3', agent: true });
  expect(recipeOf({ image: 'rocky-10', options: { cpu: 'host' } }).options).toMatchObject({ cpu: 'host' });
});

test('only a recipe whose result differs from that of release 0.2.0 has a new hash', () => {
  const storedKeys = (source: object) =>
    Object.entries(recipeOf(source)).flatMap(([key, value]) => (value === undefined ? [] : key));
  const original = ['options', 'diskGiB', 'packages', 'bootTest'];
  expect(storedKeys({ packages: ['git'] })).toEqual(original);
  expect(storedKeys({ options: { ciuser: 'admin' } })).toEqual(original);
  expect(recipeOf({ cloudConfig: { runcmd: ['true'] } }).revision).toBeUndefined();
  expect(recipeOf({ cloudConfig: { password: 'a' } }).revision).toBe(2);
  expect(recipeOf({ packages: ['git'], options: { ciuser: 'admin' } }).revision).toBe(2);
});

test.each([
  [
    { agent: 1, numa: 1, kvm: 0, ciupgrade: 0 },
    { agent: true, numa: true, kvm: false },
  ],
  [
    { numa: '1', kvm: 'no', ciupgrade: 'off' },
    { numa: true, kvm: false },
  ],
  [
    { cores: '4', sockets: '2', balloon: '0', memory: '512' },
    { cores: 4, sockets: 2, balloon: 0, memory: 512 },
  ],
  [{ memory: 'current=512' }, { memory: 512 }],
  [{ sshkeys: 'ssh-ed25519%20AAAA%2B%20a%40b%0A' }, { sshkeys: 'ssh-ed25519 AAAA+ a@b' }],
])("Proxmox's spelling %j makes the same recipe as %j", (options, plain) =>
  expect(recipeOf({ options })).toEqual(recipeOf({ options: plain })),
);

test.each(['1', 'yes', 'enabled=1,fstrim_cloned_disks=1'])(
  'the recipe keeps the text of agent: %j',
  (agent) => expect(recipeOf({ options: { agent } }).options['agent']).toBe(agent),
);

test.each([
  { numa: 2 },
  { agent: 2 },
  { kvm: 'maybe' },
  { cores: '0' },
  { cores: '' },
  { memory: '2G' },
  { bios: 'uefi' },
])('the option %j is refused', (options) =>
  expect(() => recipeOf({ options })).toThrow(Object.keys(options).join()),
);
