import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { readTextFile } from '../../src/config/text-file.ts';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-files-'));
});

afterEach(() => rmSync(folder, { recursive: true }));

function loadErrors(environment: Record<string, string>): string {
  try {
    loadConfig({ environment, folder });
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  return '';
}

const entry = { id: 'lab', name: 'Lab', host: 'pve1', token: 'a@pve!b=c', ca_file: 'named' };

/** Each setting that takes a path, with a function that points it to the file `named`. */
const pathSettings: readonly (readonly [string, () => Record<string, string>])[] = [
  ['CLUSTERS_FILE', () => ({ CLUSTERS_FILE: 'named' })],
  [
    'ca_file',
    () => {
      writeFileSync(join(folder, 'clusters.json'), JSON.stringify([entry]));
      return {};
    },
  ],
];

describe.each(pathSettings)('the file loader for the %s setting', (_name, name) => {
  it('rejects a FIFO without blocking', () => {
    spawnSync('mkfifo', [join(folder, 'named')]);
    expect(loadErrors(name())).toContain('is a pipe, socket or device');
  });

  it('rejects a directory', () => {
    mkdirSync(join(folder, 'named'));
    expect(loadErrors(name())).toContain('is a directory');
  });

  it('rejects an oversized file without reading it', () => {
    writeFileSync(join(folder, 'named'), '');
    truncateSync(join(folder, 'named'), 5_000_000_000);
    expect(loadErrors(name())).toMatch(
      /(named|ca_file): the file is 5000 MB, which exceeds the \d+ MB limit/,
    );
  });
});

it('the configuration loader ignores a byte order mark in the clusters file', () => {
  const entries = [
    { id: 'lab', name: 'Lab', host: 'pve1', password: 'a', user: 'root@pam', verify_ssl: true },
  ];
  writeFileSync(join(folder, 'clusters.json'), `\uFEFF${JSON.stringify(entries)}`);
  expect(loadConfig({ environment: {}, folder }).clusters).toMatchObject([{ id: 'lab' }]);
});

it('readTextFile rejects a device file such as /dev/zero', () => {
  expect(() => readTextFile('/dev/zero')).toThrow('a pipe, socket or device');
});
