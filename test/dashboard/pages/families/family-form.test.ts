import { print } from 'graphql';
import { describe, expect, it } from 'vitest';
import { definitionFields } from '../../../../src/dashboard/pages/families/documents.ts';
import {
  toRulesForm,
  nameSshKeys,
  toDefinition,
  withOrigin,
} from '../../../../src/dashboard/pages/families/family-form.ts';
import { defineImageFamily } from '../../../../src/features/builds/image-family.ts';
import { familySchema, hideCloudConfig, toApiDefinition } from '../../../../src/features/families/spec.ts';
import { selectDefinition } from '../../../graphql/select-definition.ts';

const family = familySchema.parse({
  name: 'debian',
  originals: { names: ['a-*', 'b-*'], tags: ['gold'], pools: ['images'], vmids: [9000], clusters: ['lab'] },
  version: { from: 'TAG', pattern: 'v(?<version>.{1,10})', order: 'MM-DD-YYYY' },
  latestAfterMinutes: 5,
  aliases: { stable: 'debian' },
  channels: 'tags',
  keep: { versions: 3, days: 90 },
  removeOriginals: true,
  graceDays: 7,
});
const rules = { ...toApiDefinition(family), channels: 'TAGS' as const };
const form = toRulesForm(rules);

describe('family form', () => {
  it('reads every setting that it saves', () => {
    const fields = print(definitionFields).replace(/^[^{]*/, '');
    expect(fields.match(/\w+/g)?.toSorted()).toEqual(selectDefinition().match(/\w+/g)?.toSorted());
  });

  it('preserves every rule of an unchanged family', () => {
    expect(toDefinition(form, rules)).toEqual(rules);
  });

  it.each([
    { image: 'rocky-9', mirror: 'https://mirror.test/rocky', key: { file: '/etc/rocky.asc' } },
    { url: 'https://mirror.test/appliance.qcow2', digest: `sha256:${'0'.repeat(64)}` },
  ])('preserves the source settings that it does not show: %j', (location) => {
    const settings = {
      packages: ['curl'],
      bootTest: false,
      options: { cores: 4, net0: 'e1000,bridge=vmbr1,tag=20', sshkeys: ['ssh-rsa AAAA', 'ssh-rsa BBBB'] },
      cloudConfig: { runcmd: [] },
    };
    const spec = familySchema.parse({ name: 'built', source: { cluster: 'lab', ...location, ...settings } });
    const stored = { ...toApiDefinition(hideCloudConfig(spec)), channels: 'NONE' as const };
    const saved = toDefinition({ ...toRulesForm(stored), 'keep.versions': '2' }, stored);
    expect(saved).toEqual({ ...stored, keep: { versions: 2 } });
  });

  it.each([
    { user: '', sshKeys: '', bridge: '' },
    { user: 'admin', sshKeys: 'ssh-rsa AAAA', bridge: 'vmbr1' },
  ])('creates the same family as the CLI from %j', (login) => {
    const saved = toDefinition({
      ...withOrigin(toRulesForm(), 'image'),
      name: 'a',
      'source.cluster': 'lab',
      'source.image': 'debian-13',
      'source.options.ciuser': login.user,
      'source.options.sshkeys': login.sshKeys,
      'source.options.net0': login.bridge,
    });
    expect(familySchema.parse({ ...saved, channels: saved.channels?.toLowerCase() })).toEqual(
      familySchema.parse(defineImageFamily('a', { cluster: 'lab', image: 'debian-13', ...login })),
    );
  });

  it('changes the bridge without losing the VLAN, and clears the user', () => {
    const options = { ciuser: 'admin', net0: 'virtio,bridge=vmbr1,tag=20' };
    const stored = { name: 'a', source: { cluster: 'lab', options }, keep: {} };
    const changes = { 'source.options.ciuser': '', 'source.options.net0': 'vmbr2' };
    const saved = toDefinition({ ...toRulesForm(stored), ...changes }, stored);
    expect(saved).toHaveProperty('source.options', { net0: 'virtio,tag=20,bridge=vmbr2' });
  });

  it('does not drop a retention limit that is not a number', () => {
    const { keep } = toDefinition({ ...form, 'keep.days': 'ninety' });
    expect(familySchema.safeParse({ ...family, keep }).error?.issues).toMatchObject([
      { path: ['keep', 'days'] },
    ]);
  });
});

it('names SSH keys by their comment, or else by their end', () => {
  expect(nameSshKeys('ssh-rsa AAAA0123456789\nssh-ed25519 AAAAC3 Ada at home\n')).toEqual([
    '…23456789',
    'Ada at home',
  ]);
});
