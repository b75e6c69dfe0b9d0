import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A secret by the name that a test tells it with. */
export type Secrets = Readonly<Record<string, string>>;

/** How a secret may stand somewhere: plain, percent-encoded, as a form sends it, in base64 at any place of a text. */
export function listForms(secret: string): string[] {
  const percent = encodeURIComponent(secret);
  const inBase64 = [0, 1, 2].map((before) => {
    const bytes = Buffer.concat([Buffer.alloc(before), Buffer.from(secret)]);
    // The characters at both ends depend on what stands beside it.
    return bytes.toString('base64').slice(Math.ceil((before * 8) / 6), Math.floor((bytes.length * 8) / 6));
  });
  const forUrls = inBase64.map((text) => text.replaceAll('+', '-').replaceAll('/', '_'));
  const form = new URLSearchParams({ secret }).toString().slice('secret='.length);
  return [...new Set([secret, percent, percent.toLowerCase(), form, ...inBase64, ...forUrls])];
}

/** Names of the secrets that a text or a file holds in any form. */
export function findSecrets(secrets: Secrets, content: string | Buffer): string[] {
  return Object.entries(secrets)
    .filter(([, secret]) => listForms(secret).some((form) => content.includes(form)))
    .map(([name]) => name);
}

/** Which files of a folder hold which secrets, but for those files that are there to hold them. */
export function findInFiles(secrets: Secrets, folder: string, but: readonly string[] = []): string[] {
  return readdirSync(folder)
    .filter((file) => !but.includes(file))
    .flatMap((file) =>
      findSecrets(secrets, readFileSync(join(folder, file))).map((name) => `${name} in ${file}`),
    );
}

/** What `ps` shows of all processes: the words they were started with. */
export function readProcessList(): string {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(readArguments)
    .join('\n');
}

function readArguments(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
  } catch (error) {
    // It has ended meanwhile.
    if (error instanceof Error && 'code' in error) return '';
    throw error;
  }
}
