import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { UsageError } from '../../src/cli/errors.ts';
import { readSshKeys } from '../../src/cli/ssh-keys.ts';

const ed25519 = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g';
const ecdsa =
  'ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4fICEiIyQlJicoKSorLC0uLzAxMjM0NTY3ODk6Ozw9Pj8=';

async function toFile(text: string): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'ssh-keys-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, 'my key'), text);
  return join(directory, 'my key');
}

test('reads public keys from text and from a file', async () => {
  const keys = [`${ed25519} a@b`, `no-pty ${ecdsa}`];
  const text = `# Staff\r\n${keys.join('\r\n\r\n')}\r\n`;
  expect(readSshKeys(text)).toBe(keys.join('\n'));
  expect(readSshKeys(await toFile(text))).toBe(keys.join('\n'));
});

test.each([
  '-----BEGIN OPENSSH PRIVATE KEY-----\nhunter2',
  'PuTTY-User-Key-File-3: ssh-ed25519\nAAAAhunter2',
  `${ed25519}\nhunter2`,
  ed25519.slice(0, -1),
  ecdsa.slice(0, -8),
  'hunter2',
  '',
])('refuses %j without repeating it', async (text) => {
  for (const value of [text, await toFile(text)]) {
    expect(() => readSshKeys(value)).toThrow(UsageError);
    expect(() => readSshKeys(value)).not.toThrow('hunter2');
  }
});

test("names the format of PuTTY's public keys, and how to convert it", async () => {
  const text = `---- BEGIN SSH2 PUBLIC KEY ----\r\n${ed25519.slice(12)}\r\n---- END SSH2 PUBLIC KEY ----\r\n`;
  for (const value of [text, await toFile(text)])
    expect(() => readSshKeys(value)).toThrow(/PuTTY.*ssh-keygen -i/);
});
