import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig, loadStoreConfig } from '../../src/config/loader.ts';
import { replicationPolicySchema } from '../../src/features/placements/policy/policy.ts';
import { propertyRuns } from '../support/property-runs.ts';

let folder: string;
const emitWarning = vi.spyOn(process, 'emitWarning');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-broken-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** Loads a clusters file and returns all errors and warnings, including process warnings from the parser. */
function readMessages(text: string, name: string): string {
  writeFileSync(join(folder, name), text);
  emitWarning.mockClear();
  const environment = { CLUSTERS_FILE: name };
  const output = [
    () => loadConfig({ environment, folder, replication: replicationPolicySchema }).warnings,
    () => loadStoreConfig({ environment, folder }),
  ].map((load) => {
    try {
      return JSON.stringify(load());
    } catch (error) {
      if (error instanceof ConfigError) return [error.message, ...error.warnings].join('\n');
      throw error;
    }
  });
  return [...output, ...emitWarning.mock.calls.map((call) => String(call[0]))].join('\n');
}

it.each([
  [
    'no space after a colon',
    'lab.yaml',
    '- id: a\n  host: h\n  password:hunter2\n  user: root@pam\n',
    'line 3',
  ],
  ['an unterminated quote', 'lab.yaml', '- id: a\n  password: "hunter2\n', 'line'],
  ['an undefined alias', 'lab.yaml', '- id: a\n  password: *hunter2\n', 'alias'],
  ['an unknown tag', 'lab.yaml', '- id: a\n  password: !hunter2\n', ''],
  ['a value that starts with @', 'lab.yaml', '- id: a\n  password: @hunter2\n', 'quotes'],
  ['an unquoted string', 'lab.json', '[{"id": "a", "password": hunter2}]', 'is not valid JSON'],
  ['a missing comma', 'lab.json', '[{"id": "a",\n "password": "hunter2" "host": "h"}]', 'line 2'],
  ['trailing text', 'lab.json', '[{"id": "a", "password": "x"}] hunter2', 'is not valid JSON'],
  ['the password as a key', 'lab.yaml', '- id: a\n  hunter2: x\n', 'line 2: [0].<a key> is not recognized'],
  ['the password as a key, twice', 'lab.yaml', '- id: a\n  hunter2: x\n  hunter2: y\n', 'is duplicated'],
  ['the password in a list', 'lab.json', '[{"id": "a", "password": ["hunter2"]}]', '[0].password'],
  ['the password as a path', 'lab.json', '[{"id": "a", "ca_file": "hunter2"}]', '[0].ca_file: ENOENT'],
  [
    'the password in the policy',
    'lab.json',
    '[{"id": "a", "replication": {"hunter2": 1}}]',
    'is not recognized',
  ],
  ['the password in the host', 'lab.json', '[{"id": "a", "host": "https://root:hunter2@h"}]', '[0].host'],
])(
  'configuration errors do not leak the password from a clusters file with %s',
  (_name, name, text, expected) => {
    const messages = readMessages(text, name);
    expect(messages).toContain(expected);
    expect(messages).not.toMatch(/hunter2|unter/);
  },
);

it('the configuration loader reports a misspelled key without revealing its value', () => {
  const messages = readMessages('[{"id": "a", "passwort": "hunter2", "host": "h"}]', 'lab.json');
  expect(messages).toMatch(/\[0\]\.passwort: is not recognized; did you mean "password"\?/);
  expect(messages).not.toMatch(/hunter2/);
});

const secret = fc
  .tuple(fc.string({ minLength: 8, maxLength: 20 }), fc.integer({ min: 10_000, max: 99_999 }))
  .map(([text, number]) => `${text}${number}Zq`);

/** A random typo: replaces a few characters at an offset. */
const typo = fc.record({
  at: fc.nat({ max: 400 }),
  removed: fc.nat({ max: 6 }),
  put: fc.oneof(
    fc.constant(''),
    fc.string({ maxLength: 3 }),
    fc.constantFrom('\n', '\t', '"', '*', '!', '&', ': ', '- '),
  ),
});

it('the configuration loader never leaks a secret from a randomly corrupted clusters file', async () => {
  await fc.assert(
    fc.property(
      secret,
      fc.boolean(),
      fc.boolean(),
      fc.array(typo, { maxLength: 4 }),
      (password, isJson, isQuoted, typos) => {
        const entry = { id: 'a', host: 'pve1', user: 'root@pam', password: 'PLACE', verify_ssl: true };
        const yaml = `- id: a\n  host: pve1\n  user: root@pam\n  password: PLACE\n  token: root@pam!x=PLACE\n`;
        const broken = typos.reduce(
          (text, { at, removed, put }) => text.slice(0, at) + put + text.slice(at + removed),
          isJson ? JSON.stringify([entry, entry], undefined, 1) : yaml,
        );
        const written = isQuoted && !isJson ? JSON.stringify(password) : password;
        const messages = readMessages(
          broken.replaceAll('PLACE', () => written),
          isJson ? 'lab.json' : 'lab.yaml',
        );
        expect(messages).not.toContain(password);
        expect(messages).not.toContain(password.slice(-7));
      },
    ),
    { numRuns: propertyRuns(250) },
  );
});
