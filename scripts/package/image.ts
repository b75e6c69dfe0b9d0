/** Builds the container image: the shared tree and the system libraries that Node loads, without a shell or a package manager. */
import {
  chmodSync,
  cpSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import manifest from '../../package.json' with { type: 'json' };
import { run } from './programs.ts';
import { listLibraries, runtimePath } from './runtime.ts';
import { applicationPath } from './tree.ts';

/** How the image runs. examples/deploy/Dockerfile repeats these values, and a test compares them. */
export const imageConfig = {
  uid: 1000,
  port: 8080,
  volume: '/data',
  entrypoint: 'template-hub',
  command: 'serve',
  environment: {
    NODE_ENV: 'production',
    PATH: `/usr/bin:${runtimePath}/bin`,
    HOST: '0.0.0.0',
    PORT: '8080',
    DATABASE_URL: 'file:/data/template-hub.db',
    CLUSTERS_FILE: '/config/clusters.json',
    LOG_FORMAT: 'json',
  },
};

const descriptor = z.object({ digest: z.string().transform((text) => `blobs/${text.replace(':', '/')}`) });
const indexSchema = z.object({ manifests: z.tuple([descriptor]) });
const manifestSchema = z.object({ config: descriptor, layers: z.array(descriptor) });

/** Turns the shared tree in `root` into a root file system, with the system libraries of this Debian machine. */
export function completeImageRoot(root: string): void {
  const { uid, volume } = imageConfig;
  const copy = (path: string) => cpSync(realpathSync(path), join(root, path));
  for (const folder of ['etc', 'tmp', 'usr/bin', 'var/lib/dpkg/status.d'])
    mkdirSync(join(root, folder), { recursive: true });
  chmodSync(join(root, 'tmp'), 0o1777);
  const libraries = listLibraries(join(root, runtimePath, 'bin', 'node')).filter(
    (path) => !path.startsWith(root),
  );
  for (const path of libraries) copy(path);
  for (const name of new Set(libraries.map(findDebianPackage))) {
    copy(`/usr/share/doc/${name}/copyright`);
    // Vulnerability scanners read this directory in images that have no dpkg.
    writeFileSync(
      join(root, 'var/lib/dpkg/status.d', name),
      run('dpkg-query', ['--status', `${name}:amd64`]),
    );
  }
  for (const path of [
    '/etc/os-release',
    '/usr/share/common-licenses/LGPL-2.1',
    '/usr/share/common-licenses/GPL-3',
  ])
    copy(path);
  writeFileSync(join(root, 'etc/passwd'), `root:x:0:0::/:\ntemplate-hub:x:${uid}:${uid}::${volume}:\n`);
  writeFileSync(join(root, 'etc/group'), `root:x:0:\ntemplate-hub:x:${uid}:\n`);
  // There is no `env` to find Node.
  const program = join(root, applicationPath, 'bin', 'template-hub.js');
  writeFileSync(program, readFileSync(program, 'utf8').replace(/^#!.*/, `#!${runtimePath}/bin/node`));
  chmodSync(program, 0o755);
  symlinkSync(`${applicationPath}/bin/template-hub.js`, join(root, 'usr/bin/template-hub'));
}

/** Returns the name of the Debian package that provides a system library. */
function findDebianPackage(library: string): string {
  // dpkg knows a library under either /lib or /usr/lib, whichever path the loader reports.
  const owner = run('dpkg-query', ['--search', `*/lib/x86_64-linux-gnu/${basename(library)}`]);
  return owner.slice(0, owner.indexOf(':'));
}

/** Writes the root file system in `root` to `file` as an OCI archive. Needs no privileges. */
export function buildImage(root: string, file: string, scratch: string): void {
  const { uid, port, volume, entrypoint, command, environment } = imageConfig;
  const layer = join(scratch, 'layer.tar');
  const ownedBy = (id: number) => [`--owner=${id}`, `--group=${id}`, '--numeric-owner'];
  run('tar', ['--create', '--file', layer, ...ownedBy(0), '--sort=name', '.'], { cwd: root });
  mkdirSync(join(scratch, volume), { mode: 0o700 });
  run('tar', ['--append', '--file', layer, ...ownedBy(uid), `.${volume}`], { cwd: scratch });

  const layout = join(scratch, 'layout');
  const name = `template-hub:${manifest.version}`;
  const image = ['--image', `${layout}:${name}`];
  run('umoci', ['init', '--layout', layout]);
  run('umoci', ['new', ...image]);
  run('umoci', ['raw', 'add-layer', ...image, layer]);
  run('umoci', [
    'config',
    ...image,
    `--config.user=${uid}:${uid}`,
    `--config.exposedports=${port}/tcp`,
    `--config.volume=${volume}`,
    `--config.workingdir=${volume}`,
    `--config.entrypoint=${entrypoint}`,
    `--config.cmd=${command}`,
    `--config.label=org.opencontainers.image.version=${manifest.version}`,
    ...Object.entries(environment).map(([key, value]) => `--config.env=${key}=${value}`),
  ]);
  run('umoci', ['gc', '--layout', layout]);

  // Without the containerd image store, `docker load` reads only this file.
  const read = (path: string): unknown => JSON.parse(readFileSync(join(layout, path), 'utf8'));
  const { config, layers } = manifestSchema.parse(
    read(indexSchema.parse(read('index.json')).manifests[0].digest),
  );
  const entry = { Config: config.digest, RepoTags: [name], Layers: layers.map(({ digest }) => digest) };
  writeFileSync(join(layout, 'manifest.json'), JSON.stringify([entry]));
  const members = ['oci-layout', 'index.json', 'manifest.json', 'blobs'];
  run('tar', ['--create', '--file', file, ...ownedBy(0), '--mode=u=rwX,go=rX', ...members], { cwd: layout });
}
