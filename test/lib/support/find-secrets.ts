import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Secret values, keyed by the name to report if they leak. */
export type Secrets = Readonly<Record<string, string>>;

/** Lists the encodings of a secret: plain, percent-encoded, form-encoded, and base64 at each alignment. */
export function listForms(secret: string): string[] {
  const percent = encodeURIComponent(secret);
  const inBase64 = [0, 1, 2].map((before) => {
    const bytes = Buffer.concat([Buffer.alloc(before), Buffer.from(secret)]);
    // Trim the characters at both ends, which depend on the adjacent bytes.
    return bytes.toString('base64').slice(Math.ceil((before * 8) / 6), Math.floor((bytes.length * 8) / 6));
  });
  const forUrls = inBase64.map((text) => text.replaceAll('+', '-').replaceAll('/', '_'));
  const form = new URLSearchParams({ secret }).toString().slice('secret='.length);
  return [...new Set([secret, percent, percent.toLowerCase(), form, ...inBase64, ...forUrls])];
}

/** Returns the names of the secrets that the content contains in any encoding. */
export function findSecrets(secrets: Secrets, content: string | Buffer): string[] {
  return Object.entries(secrets)
    .filter(([, secret]) => listForms(secret).some((form) => content.includes(form)))
    .map(([name]) => name);
}

/** Searches the files of a directory for secrets, skipping the excluded files. */
export function findInFiles(secrets: Secrets, folder: string, excluded: readonly string[] = []): string[] {
  return readdirSync(folder)
    .filter((file) => !excluded.includes(file))
    .flatMap((file) =>
      findSecrets(secrets, readFileSync(join(folder, file))).map((name) => `${name} in ${file}`),
    );
}

/** Returns the command lines of all processes, as `ps` would show them. */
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
    // The process has already exited.
    if (error instanceof Error && 'code' in error) return '';
    throw error;
  }
}
