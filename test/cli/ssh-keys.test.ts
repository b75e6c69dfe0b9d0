import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { UsageError } from '../../src/cli/errors.ts';
import { readSshKeys } from '../../src/cli/ssh-keys.ts';

async function toFile(text: string): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'ssh-keys-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, 'my key'), text);
  return join(directory, 'my key');
}

test('reads public keys from text and from a file', async () => {
  const keys = ['ssh-ed25519 AAAAC3Nz a@b', 'no-pty ecdsa-sha2-nistp256 AAAAE2Vj'];
  const text = `# Staff\r\n${keys.join('\r\n\r\n')}\r\n`;
  expect(await readSshKeys(text)).toBe(keys.join('\n'));
  expect(await readSshKeys(await toFile(text))).toBe(keys.join('\n'));
});

test.each([
  '-----BEGIN OPENSSH PRIVATE KEY-----\nhunter2',
  'PuTTY-User-Key-File-3: ssh-ed25519\nAAAAhunter2',
  'ssh-ed25519 AAAAC3Nz\nhunter2',
  'hunter2',
  '',
])('refuses %j without repeating it', async (text) => {
  for (const value of [text, await toFile(text)]) {
    const error: unknown = await readSshKeys(value).catch((caught: unknown) => caught);
    expect(error).toBeInstanceOf(UsageError);
    expect(String(error)).not.toContain('hunter2');
  }
});
