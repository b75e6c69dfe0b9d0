/** People search for the title that the dashboard and `status` show, so the troubleshooting page must have each one. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stateNames } from '../../src/domain/state-names.ts';
import { readPage } from '../support/markdown.ts';

/** The places in which the source code spells out titles. The first group of each pattern holds one or more. */
const titleLocations = {
  'a title property': /\btitle:\s(.*?)(?:[,;]\n|, \w+:| \})/gs,
  'the last argument of identifyCause': /\bidentifyCause\(.*, ('[^']+')\)/g,
  'the titles of shared causes': /^const sharedCauses\b(.*?)^\}/gms,
  'a table whose name ends in Titles': /^(?:export )?const \w+Titles\b(.*?)^[}\]]/gms,
  'the reasons why a cluster refuses a scan': /^const refusalNames\b(.*?)^\}/gms,
};

const sources = globSync(['src/features/{status,doctor}/**/*.ts', 'src/domain/state-names.ts'], {
  cwd: join(import.meta.dirname, '..', '..'),
}).map(readPage);

const states = new Map(Object.entries(stateNames));

/** Lists the capitalized strings that `location` finds, which leaves out codes. A variable part becomes an ellipsis. */
function listTitles(source: string, location: RegExp): string[] {
  return [...source.matchAll(location)].flatMap(([, code = '']) => {
    const literals = code.replaceAll(/stateNames\.(\w+)/g, (_, state: string) => `'${states.get(state)}'`);
    return [...literals.matchAll(/(['"`])(.*?)\1/g)]
      .map(([, , text = '']) => text.replaceAll(/\$\{.*?\}/g, '…'))
      .filter((text) => /^[A-Z…]/.test(text) && /[a-z]/.test(text));
  });
}

/** A title counts only as a heading or in bold type, because a sentence could contain its words by chance. */
const documented = new Set(
  [...readPage('docs/troubleshooting.md').matchAll(/^### (.+)$|\*\*(.+?)\*\*/gm)].map(
    ([, heading, bold]) => heading ?? bold,
  ),
);

test.each(Object.entries(titleLocations))('troubleshooting explains each title in %s', (_name, location) => {
  const titles = new Set(sources.flatMap((source) => listTitles(source, location)));
  expect(titles.size).toBeGreaterThan(0);
  expect([...titles].filter((title) => !documented.has(title))).toEqual([]);
});

test('the check reads conditional, variable and borrowed titles, but no codes or messages', () => {
  const source = [
    "title:\n  state === 'OFFLINE' ? 'Node offline' : 'Node state unknown',",
    'title: `The name ${name} is taken`,',
    "{ title: stateNames.IN_PROGRESS, message: 'The copy is in progress' },",
    "{ title: 'Copy being updated', remedy: null } as const;",
  ].join('\n');
  expect(listTitles(source, titleLocations['a title property'])).toEqual([
    'Node offline',
    'Node state unknown',
    'The name … is taken',
    'Copying',
    'Copy being updated',
  ]);
});
