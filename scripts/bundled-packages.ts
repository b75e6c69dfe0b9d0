/** Finds the production dependencies in package-lock.json. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

/** gql.tada requires this peer for its editor plugin and CLI, but does not load it at run time. */
const developmentPeer = 'typescript';

const names = z.record(z.string(), z.string()).default({});
const entrySchema = z.looseObject({
  version: z.string().optional(),
  license: z.string().optional(),
  dependencies: names,
  optionalDependencies: names,
  peerDependencies: names,
  peerDependenciesMeta: z.record(z.string(), z.object({ optional: z.boolean().optional() })).default({}),
});
const lockSchema = z.looseObject({ packages: z.record(z.string(), entrySchema) });

type Entry = z.output<typeof entrySchema>;

/** Lockfile entries, keyed and sorted by path (`node_modules/…`). */
export type Packages = ReadonlyMap<string, Entry>;

/** Reads the packages to bundle from package-lock.json. */
export function readBundledPackages(root: string): Packages {
  const { packages } = lockSchema.parse(JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')));
  return findBundledPackages(new Map(Object.entries(packages)));
}

/** Returns the transitive dependencies of the root package, excluding optional peers. */
export function findBundledPackages(all: Packages): Packages {
  const found = new Set<string>();
  const waiting = [''];
  for (let folder = waiting.pop(); folder !== undefined; folder = waiting.pop()) {
    for (const name of listDependencies(all.get(folder))) {
      const path = resolvePackagePath(all, name, folder);
      if (path === undefined || found.has(path)) continue;
      found.add(path);
      waiting.push(path);
    }
  }
  return new Map([...all].filter(([folder]) => found.has(folder)).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function listDependencies(entry: Entry | undefined): string[] {
  if (!entry) return [];
  const { dependencies, optionalDependencies, peerDependencies, peerDependenciesMeta } = entry;
  const peers = Object.keys(peerDependencies).filter(
    (name) => name !== developmentPeer && !peerDependenciesMeta[name]?.optional,
  );
  return [...Object.keys(dependencies), ...Object.keys(optionalDependencies), ...peers];
}

/** Resolves a package as Node does, searching the given directory and then its ancestors. */
function resolvePackagePath(all: Packages, name: string, folder: string): string | undefined {
  const inside = `${folder && `${folder}/`}node_modules/${name}`;
  if (all.has(inside)) return inside;
  if (folder === '') return undefined;
  const above = folder.lastIndexOf('/node_modules/');
  return resolvePackagePath(all, name, above === -1 ? '' : folder.slice(0, above));
}
