import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readServiceEnvironment } from '../../src/cli/service-environment.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-environment-'));
const file = join(folder, 'environment');
afterAll(() => rmSync(folder, { recursive: true }));

function read(content: string | Buffer, caller: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  writeFileSync(file, content);
  return readServiceEnvironment({ SERVICE_ENVIRONMENT_FILE: file, ...caller });
}

test.each([
  ['Windows line ends', 'PORT="8081"\r\nHOST=::1\r\n'],
  ['carriage returns as line ends', '# Settings\rPORT=8081\rHOST=::1\r'],
  ['a byte order mark', '\uFEFFPORT=8081\nHOST=::1'],
  ['spaces', " PORT = '8081' \nHOST=::1 \n"],
  ['comments', '# Settings\n; Network\nPORT=8081 # Not #1\n#HOST=a#b\nHOST=::1\n'],
  ['a repeated name', 'PORT=1\nHOST=::1\nPORT=8081\n'],
])('a file with %s gives the values of a clean one', (_form, content) => {
  expect(read(content)).toMatchObject({ PORT: '8081', HOST: '::1' });
});

test('a quoted value is taken literally', () => {
  expect(read("API_TOKEN='a#b $HOME $(id) \\n'")['API_TOKEN']).toBe('a#b $HOME $(id) \\n');
});

test.each(['API_TOKEN=first#second', 'API_TOKEN=#second', 'API_TOKEN = first x#second'])(
  '%s is refused without its value, unless systemd has passed it',
  (content) => {
    expect(() => read(content)).toThrow(/^(?!.*second).*API_TOKEN/s);
    expect(read(content, { API_TOKEN: 'first#second' })['API_TOKEN']).toBe('first#second');
  },
);

test("the caller's variables take precedence over the file's, and those over the package's paths", () => {
  expect(read('PORT=1\nCLUSTERS_FILE=/a\nDATABASE_URL=file:/b', { PORT: '2' })).toMatchObject({
    PORT: '2',
    CLUSTERS_FILE: '/a',
    DATABASE_URL: 'file:/b',
  });
});

test("the package's paths apply without a file", () => {
  expect(readServiceEnvironment({ SERVICE_ENVIRONMENT_FILE: join(folder, 'missing') })).toMatchObject({
    CLUSTERS_FILE: '/etc/template-hub/clusters.yaml',
    DATABASE_URL: 'file:/var/lib/template-hub/template-hub.db',
  });
});

test('a database URL in a file or a credential is not overridden', () => {
  expect(read('DATABASE_URL_FILE=/url')).not.toHaveProperty('DATABASE_URL');
  expect(read('', { CREDENTIALS_DIRECTORY: folder })).toHaveProperty('DATABASE_URL');
  writeFileSync(join(folder, 'database_url'), 'file:/b');
  expect(read('', { CREDENTIALS_DIRECTORY: folder })).not.toHaveProperty('DATABASE_URL');
});
