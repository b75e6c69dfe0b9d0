/** Lists the licences of the packages that are shipped, and fails for an unapproved one: `npm run -s licences`. */
import { join } from 'node:path';
import { readBundledPackages } from './bundled-packages.ts';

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
/** docs/development/dependencies.md states the conditions of each exception. */
const exceptions = new Map([['openpgp', 'LGPL-3.0+']]);

const shipped = readBundledPackages(join(import.meta.dirname, '..'));
const lines = [...shipped].map(([folder, { version, license }]) => {
  const name = folder.slice(folder.lastIndexOf('node_modules/') + 'node_modules/'.length);
  return { name, license: license ?? 'UNKNOWN', text: `${name} ${version}` };
});
const licences = [...new Set(lines.map(({ license }) => license))].sort();
for (const licence of licences) {
  const texts = new Set(lines.filter((line) => line.license === licence).map(({ text }) => text));
  process.stdout.write(`${licence} (${texts.size})\n`);
  for (const text of texts) process.stdout.write(`  ${text}\n`);
}
for (const { name, license, text } of lines) {
  if (permissive.has(license) || exceptions.get(name) === license) continue;
  process.stderr.write(
    `${text} has the unapproved licence ${license}. Review it and update scripts/licences.ts.\n`,
  );
  process.exitCode = 1;
}
