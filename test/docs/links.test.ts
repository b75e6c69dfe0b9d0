import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..', '..');
const findFiles = (...patterns: string[]) => globSync(patterns, { cwd: root });
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const readProse = (file: string) => read(file).replaceAll(/^ *```.*?^ *```/gms, '');
const documents = findFiles('*.md', '{bench,docs,examples,scripts,src,test}/**/*.md');

/** Returns the heading anchors that GitHub generates. Repeated headings get a numeric suffix. */
function listAnchors(file: string): string[] {
  const slugs = [...readProse(file).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  );
  return slugs.map((slug, index) => {
    const repeats = slugs.slice(0, index).filter((other) => other === slug).length;
    return repeats === 0 ? slug : `${slug}-${repeats}`;
  });
}

/** Returns the targets of a file's relative links and images, as paths from the repository root. */
function listLinks(file: string): string[] {
  const prose = readProse(file).replaceAll(/`[^`]*`/g, '');
  return [...prose.matchAll(/(?:\]\(|^\[[^\]]+\]: |\b(?:href|src|srcset)=")([^\s)"]+)/gm)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => (target.startsWith('#') ? file + target : join(dirname(file), target)));
}

function isBroken(target: string): boolean {
  const [file = '', anchor] = target.split('#');
  return !existsSync(join(root, file)) || (anchor !== undefined && !listAnchors(file).includes(anchor));
}

test.each(documents)('%s has no broken relative links or anchors', (file) => {
  expect(listLinks(file).filter(isBroken)).toEqual([]);
});

test('the documentation index links to every page', () => {
  const indexed = ['docs/README.md', ...listLinks('docs/README.md')];
  expect(findFiles('docs/**/*.md').filter((file) => !indexed.includes(file))).toEqual([]);
});

test('documentation paths mentioned in the source code exist', () => {
  const paths = findFiles('src/**/*.{ts,tsx}').flatMap(
    (file) => read(file).match(/(?<![\w/-])docs\/[\w/-]+\.md(#[\w-]+)?/g) ?? [],
  );
  expect(paths).not.toHaveLength(0);
  expect(paths.filter(isBroken)).toEqual([]);
});
