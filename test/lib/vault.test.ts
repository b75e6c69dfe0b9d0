import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { createVault, openKeyFile } from '../../src/lib/vault.ts';

const first = { read: () => ['the first key'] };
const second = { read: () => ['the second key', 'the first key'] };

it('the vault produces a different ciphertext each time it encrypts a secret', async () => {
  const vault = createVault(first);
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (secret) => {
      const encrypted = vault.encrypt(secret);
      expect(vault.decrypt(encrypted)).toBe(Buffer.from(secret).toString('utf8'));
      expect(vault.encrypt(secret)).not.toBe(encrypted);
    }),
  );
});

it('the vault rejects a ciphertext that was modified at any position', async () => {
  const vault = createVault(first);
  const encrypted = vault.encrypt('a secret of the tests');
  await fc.assert(
    fc.property(fc.integer({ min: 'sealed:v1:'.length, max: encrypted.length - 2 }), (at) => {
      const changed = encrypted.slice(0, at) + (encrypted[at] === 'A' ? 'B' : 'A') + encrypted.slice(at + 1);
      expect(() => vault.decrypt(changed)).toThrow(/different key|tampered with/);
    }),
  );
});

it('the vault still decrypts old ciphertexts after a key rotation', () => {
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

it('the key file is created with owner-only permissions', () => {
  const folder = mkdtempSync(join(tmpdir(), 'hub-key-'));
  const [database, file] = [join(folder, 'hub.db'), join(folder, 'hub.db.key')];
  writeFileSync(database, '');
  const vault = createVault(openKeyFile(database));
  expect(vault.decrypt('plain text')).toBe('plain text');
  expect(statSync(file, { throwIfNoEntry: false })).toBeUndefined();
  const encrypted = vault.encrypt('a secret');
  expect((statSync(file).mode & 0o777).toString(8)).toBe('600');
  vault.rotate?.();
  expect((statSync(file).mode & 0o777).toString(8)).toBe('600');
  expect([vault.isCurrent(encrypted), vault.decrypt(encrypted)]).toEqual([false, 'a secret']);
  rmSync(folder, { recursive: true });
});

it('an empty key file is an error, and no reason to leave a marker unsigned', () => {
  const folder = mkdtempSync(join(tmpdir(), 'hub-vault-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const database = join(folder, 'hub.db');
  writeFileSync(database, '');
  writeFileSync(`${database}.key`, '\n');
  const vault = createVault(openKeyFile(database));
  expect(() => vault.createSigner('markers').sign('text')).toThrow(/hub\.db\.key is empty/);
  expect(() => vault.encrypt('a secret')).toThrow(/hub\.db\.key is empty/);
});

it('encrypt() throws instead of returning plain text if no key is configured', () => {
  expect(() => createVault(undefined).encrypt('a secret')).toThrow(/Set SECRET_KEY/);
});
