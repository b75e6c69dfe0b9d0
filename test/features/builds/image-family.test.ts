import { expect, test } from 'vitest';
import { defineImageFamily, extendSource } from '../../../src/features/builds/image-family.ts';
import { familySchema, imageSourceSchema } from '../../../src/features/families/index.ts';

const source = { cluster: 'lab', image: 'debian-13' };

test('a family without a login has no options and keeps three versions', () => {
  expect(defineImageFamily('a', { ...source, user: '', sshKeys: '' })).toStrictEqual({
    name: 'a',
    source,
    keep: { versions: 3 },
  });
});

test('a login becomes Proxmox options', () => {
  const login = { user: 'admin', sshKeys: 'ssh-ed25519 AAAA a', bridge: 'vmbr1' };
  expect(familySchema.parse(defineImageFamily('a', { ...source, ...login })).source?.options).toEqual({
    ciuser: 'admin',
    sshkeys: 'ssh-ed25519 AAAA a',
    net0: 'virtio,bridge=vmbr1',
  });
});

test('extending a source adds keys and packages once, and keeps what is not given', () => {
  const options = { sshkeys: 'ssh-ed25519 A', ciuser: 'admin', net0: 'e1000,bridge=vmbr1,tag=20', cores: 1 };
  const stored = imageSourceSchema.parse({ ...source, storage: 'fast', packages: ['git'], options });
  expect(extendSource(stored, { sshKeys: '', storage: undefined, bridge: 'vmbr1' })).toEqual(stored);
  const added = { sshKeys: 'ssh-ed25519 B\nssh-ed25519 A', packages: ['curl', 'git'], bridge: 'vmbr2' };
  expect(extendSource(stored, added)).toEqual({
    ...stored,
    packages: ['git', 'curl'],
    options: { ...options, sshkeys: 'ssh-ed25519 A\nssh-ed25519 B', net0: 'e1000,tag=20,bridge=vmbr2' },
  });
});
