/** Writes the notices and the SBOM of everything that the package contains. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { renderNotices } from './notices.ts';
import { createSbom, sbomSchema, selectCredited } from './sbom.ts';

/** GraphiQL comes prebuilt, so no bundler sees its libraries. `scripts/record-graphiql.ts` lists them in these files. */
export const graphiqlRecord = {
  name: '@graphql-yoga/render-graphiql',
  version: manifest.devDependencies['@graphql-yoga/render-graphiql'],
  notices: join(import.meta.dirname, 'graphiql', 'licenses.txt'),
  sbom: join(import.meta.dirname, 'graphiql', 'sbom.cdx.json'),
};

/**
 * Writes `licenses.md` and `sbom.cdx.json` to `folder`. The dashboard must be built: it has its own `licenses.md`.
 *
 * @param modules - The absolute paths of the modules in the server's bundle.
 */
export function writeCredits(checkout: string, folder: string, modules: readonly string[]): void {
  const graphiql = sbomSchema.parse(JSON.parse(readFileSync(graphiqlRecord.sbom, 'utf8')));
  if (graphiql.metadata.component.version !== graphiqlRecord.version)
    throw new Error('The notices of GraphiQL are for another version. Run: node scripts/record-graphiql.ts');
  const notices = `${renderNotices(modules)}\n\n${readFileSync(graphiqlRecord.notices, 'utf8')}`;
  const dashboardNotices = readFileSync(join(checkout, 'dist', 'dashboard', 'licenses.md'), 'utf8');
  const sbom = createSbom(checkout, manifest.name);
  const components = selectCredited(
    [...sbom.components, ...graphiql.components],
    `${notices}\n${dashboardNotices}`,
  );
  writeFileSync(join(folder, 'licenses.md'), notices);
  writeFileSync(join(folder, 'sbom.cdx.json'), JSON.stringify({ ...sbom, components }, undefined, 2));
}
