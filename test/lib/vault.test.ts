import { chownSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createVault, openKeyFile } from '../../src/lib/vault.ts';

const first = { read: () => ['the first key'] };
const second = { read: () => ['the second key', 'the first key'] };

it('opens whatever it has sealed, and never seals the same twice', () => {
  const vault = createVault(first);
  fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (secret) => {
      const sealed = vault.encrypt(secret);
      expect(vault.decrypt(sealed)).toBe(Buffer.from(secret).toString('utf8'));
      expect(vault.encrypt(secret)).not.toBe(sealed);
    }),
  );
});

it('refuses what was changed, wherever a letter of it was', () => {
  const vault = createVault(first);
  const sealed = vault.encrypt('a secret of the tests');
  fc.assert(
    fc.property(fc.integer({ min: 'sealed:v1:'.length, max: sealed.length - 2 }), (at) => {
      const changed = sealed.slice(0, at) + (sealed[at] === 'A' ? 'B' : 'A') + sealed.slice(at + 1);
      expect(() => vault.decrypt(changed)).toThrow(/another key|changed by somebody/);
    }),
  );
});

it('opens with a former key, seals with the current one, and tells them apart', () => {
  const old = createVault(first).encrypt('a secret');
  const vault = createVault(second);
  expect(vault.decrypt(old)).toBe('a secret');
  expect([
    vault.isCurrent(old),
    vault.isCurrent(vault.encrypt('a secret')),
    vault.isCurrent('a secret'),
  ]).toEqual([false, true, false]);
  expect(() => createVault(first).decrypt(vault.encrypt('a secret'))).toThrow(/SECRET_KEY/);
});

it('makes a key file for its owner only, and only when something is sealed; another key keeps the former', () => {
  const folder = mkdtempSync(join(tmpdir(), 'hub-key-'));
  const [database, file] = [join(folder, 'hub.db'), join(folder, 'hub.db.key')];
  writeFileSync(database, '');
  // Root makes keys beside a server that runs as another user.
  if (process.getuid?.() === 0) chownSync(database, 1234, 1234);
  const vault = createVault(openKeyFile(database));
  expect(vault.decrypt('never sealed')).toBe('never sealed');
  expect(statSync(file, { throwIfNoEntry: false })).toBeUndefined();
  const sealed = vault.encrypt('a secret');
  expect((statSync(file).mode & 0o777).toString(8)).toBe('600');
  vault.rotate?.();
  expect((statSync(file).mode & 0o777).toString(8)).toBe('600');
  expect(statSync(file).uid).toBe(statSync(database).uid);
  expect([vault.isCurrent(sealed), vault.decrypt(sealed)]).toEqual([false, 'a secret']);
  rmSync(folder, { recursive: true });
});

it('without a key a secret is refused, and not kept in the clear', () => {
  expect(() => createVault(undefined).encrypt('a secret')).toThrow(/set SECRET_KEY/);
});
