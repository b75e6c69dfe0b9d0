/** Collects the license notices of the packages in a bundle. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

const manifestSchema = z.object({ name: z.string(), version: z.string(), license: z.string() });
const noticeName = /licen[cs]e|copying|notice/i;
/** The licenses that allow bundling a package, with no duty but to include its notices. */
const permissive = new Set([
  '(MIT OR CC0-1.0)',
  '0BSD',
  'Apache-2.0',
  'BSD-2-Clause',
  'BSD-3-Clause',
  'BlueOak-1.0.0',
  'ISC',
  'MIT',
]);

/**
 * Returns a Markdown document with the notices of each package that contains one of the `modules` (absolute paths).
 * Throws if a package's license is not known to be permissive.
 */
export function renderNotices(
  modules: readonly string[],
  title = 'Licenses of the bundled packages',
): string {
  const folders = new Set(
    modules.flatMap((path) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []),
  );
  const sections = new Set([...folders].map(renderPackage));
  return [`# ${title}`, ...[...sections].toSorted()].join('\n\n');
}

function renderPackage(folder: string): string {
  const manifest = readFileSync(join(folder, 'package.json'), 'utf8');
  const { name, version, license } = manifestSchema.parse(JSON.parse(manifest));
  if (!permissive.has(license))
    throw new Error(
      `Cannot bundle ${name} ${version}, which has the license ${license}. See docs/development/dependencies.md#licenses.`,
    );
  return `## ${name} ${version} (${license})\n\n${readNotices(folder)}`;
}

/** Returns the text of the license files in a package's folder. */
export function readNotices(folder: string): string {
  const files = readdirSync(folder, { withFileTypes: true }).flatMap((file) =>
    file.isFile() ? file.name : [],
  );
  const notices = files.filter((file) => noticeName.test(file));
  // Without a license file, the author and any terms are in these.
  const sources =
    notices.length > 0 ? notices : files.filter((file) => /^(readme|package\.json$)/i.test(file));
  return sources.map((file) => readFileSync(join(folder, file), 'utf8').trim()).join('\n\n');
}
