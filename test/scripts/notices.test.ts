import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { renderNotices } from '../../scripts/package/notices.ts';

const root = mkdtempSync(join(tmpdir(), 'hub-notices-'));
afterAll(() => rmSync(root, { recursive: true }));

/** Creates a package whose files contain their own paths, and returns the path of one of its modules. */
function createPackage(name: string, files: readonly string[], license = 'MIT'): string {
  const folder = join(root, 'node_modules', name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version: '1.0.0', license }));
  for (const file of files) writeFileSync(join(folder, file), `<${name}/${file}>`);
  return join(folder, 'lib', 'index.js');
}

it('includes the license files of each bundled package once, or else its README', () => {
  const scoped = createPackage('@a/b', ['LICENSE.txt', 'NOTICE', 'README.md']);
  const nested = createPackage('@a/b/node_modules/c', ['Readme.md']);
  const notices = renderNotices([scoped, nested, scoped, join(root, 'src', 'main.ts')]);
  expect(notices.match(/<.*>/g)).toEqual([
    '<@a/b/LICENSE.txt>',
    '<@a/b/NOTICE>',
    '<@a/b/node_modules/c/Readme.md>',
  ]);
});

it('refuses a package whose license is not permissive', () => {
  expect(() => renderNotices([createPackage('d', ['LICENSE'], 'LGPL-3.0+')])).toThrow('d 1.0.0');
});
