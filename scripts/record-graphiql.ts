/**
 * `node scripts/record-graphiql.ts`: records the notices and the SBOM of the libraries inside the prebuilt GraphiQL, such
 * as React and Monaco. It installs the package from which that is built, as it was on the day of its release.
 */
import { globSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { graphiqlRecord } from './package/credits.ts';
import { readNotices, renderNotices } from './package/notices.ts';
import { run } from './package/programs.ts';
import { createSbom, selectCredited } from './package/sbom.ts';

/** GraphiQL's style sheet embeds these fonts. Their packages are installed only for their notices. */
const fonts = ['@fontsource/fira-code', '@fontsource/roboto', '@vscode/codicons'];
/** Types, and the parser of markdown-it's command line. */
const withoutBrowserCode = /node_modules\/(@types\/[^/]+|undici-types|argparse)$/;

const { name, version } = graphiqlRecord;
const times = z
  .record(z.string(), z.string())
  .parse(JSON.parse(run('npm', ['view', name, 'time', '--json'])));
using project = mkdtempDisposableSync(join(tmpdir(), 'graphiql-'));
writeFileSync(join(project.path, 'package.json'), JSON.stringify({ name, version }));
// A peer dependency would add a second version of graphql.
const flags = ['--legacy-peer-deps'];
const install = ['install', '--ignore-scripts', `--before=${times[version]}`, ...flags];
run('npm', [...install, '@graphql-yoga/graphiql', ...fonts], { cwd: project.path });

const folders = globSync(join(project.path, '**/node_modules/{[!@]*,@*/*}/package.json')).map(dirname);
const libraries = folders.filter(
  (folder) => !withoutBrowserCode.test(folder) && !fonts.some((font) => folder.endsWith(font)),
);
const notices = renderNotices(libraries, 'Licenses of the packages inside GraphiQL');
const fontNotices = fonts.map(
  (font) => `## The font of ${font}\n\n${readNotices(join(project.path, 'node_modules', font))}`,
);
const sbom = createSbom(project.path, name, flags);

mkdirSync(dirname(graphiqlRecord.notices), { recursive: true });
writeFileSync(graphiqlRecord.notices, `${[notices, ...fontNotices].join('\n\n')}\n`);
writeFileSync(
  graphiqlRecord.sbom,
  JSON.stringify({ ...sbom, components: selectCredited(sbom.components, notices) }),
);
