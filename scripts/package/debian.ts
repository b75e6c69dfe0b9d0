/** Builds the Debian package from the shared tree and the files in `debian/`. */
import { chmodSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import manifest from '../../package.json' with { type: 'json' };
import { checkout } from './application.ts';
import { run } from './programs.ts';

const docs = 'usr/share/doc/template-hub';
const units = ['template-hub.service', 'template-hub-backup.service', 'template-hub-backup.timer'];
/** Listed by name, because users keep secrets next to the Compose example. */
const documents = [
  'README.md',
  'docs',
  'examples/monitoring',
  'examples/deploy/Caddyfile',
  'examples/deploy/nginx.conf',
];

/** Adds the Debian files to `root`, which contains the shared tree, and writes the package to `file`. */
export function buildDebianPackage(root: string, file: string): void {
  const read = (name: string) => readFileSync(join(import.meta.dirname, 'debian', name), 'utf8');
  const write = (path: string, content: string | Buffer, mode = 0o644) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
    chmodSync(join(root, path), mode);
  };
  for (const path of documents) cpSync(join(checkout, path), join(root, docs, path), { recursive: true });
  run('chmod', ['-R', 'a-x,u=rwX,go=rX', join(root, docs)]);
  write(`${docs}/copyright`, `${read('copyright')}\n${readFileSync(join(checkout, 'LICENSE'), 'utf8')}`);
  write(`${docs}/changelog.gz`, gzipSync(readFileSync(join(checkout, 'CHANGELOG.md')), { level: 9 }));
  write('usr/bin/template-hub', read('launcher'), 0o755);
  write('usr/lib/template-hub/daily-backup', read('daily-backup'), 0o755);
  write('usr/lib/template-hub/reload', read('reload'), 0o755);
  for (const unit of units) write(`usr/lib/systemd/system/${unit}`, read(unit));
  write('usr/share/lintian/overrides/template-hub', read('lintian-overrides'));

  const size = Number.parseInt(run('du', ['--summarize', '--block-size=1K', root]));
  // In Debian's ordering, only a tilde sorts a prerelease before its release.
  const version = manifest.version.replace('-', '~');
  write('DEBIAN/md5sums', run('find', ['usr', '-type', 'f', '-exec', 'md5sum', '{}', '+'], { cwd: root }));
  write('DEBIAN/control', `${read('control')}Version: ${version}\nInstalled-Size: ${size}\n`);
  for (const script of ['postinst', 'prerm', 'postrm']) write(`DEBIAN/${script}`, read(script), 0o755);
  run('dpkg-deb', ['--root-owner-group', '--build', root, file]);
}
