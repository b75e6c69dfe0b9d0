import { expect, test } from 'vitest';
import { defineImageFamily, familySchema } from '../../../src/features/families/index.ts';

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
