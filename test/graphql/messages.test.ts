/** Every client shows the API's messages, so hints about flags belong in `src/cli/flag-hints.ts`. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync, Visitor } from 'rolldown/utils';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..', '..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');

/** The other folders hold the clients, the simulator, and errors of the configuration. */
const sources = 'src/{access,domain,features,graphql,guests,inventory,jobs,proxmox,rest,webhooks}/**/*.ts';
const flagPattern = /(?<![\w-])--[a-z][a-z-]*/g;
const ownFlags = new Set(read('docs/reference/cli.md').match(flagPattern));

const permitted = [
  // A command or an argument by itself is data, and no message.
  /^(?:template-hub | ?--).*/g,
  // Other programs have flags with the same names.
  /\b(?:qm|pct|pve[a-z]+|systemctl|fstrim) [^\n"]*/g,
  // An outdated pin is an error of the configuration, which only the CLI can correct.
  /template-hub cluster pin \S+ --replace/g,
];

function namesFlag(text: string): boolean {
  const prose = permitted.reduce((rest, pattern) => rest.replaceAll(pattern, ''), text);
  return prose.match(flagPattern)?.some((flag) => ownFlags.has(flag)) ?? false;
}

/** Lists the string literals in TypeScript source that name a flag of `template-hub` in prose. */
function listOffenders(source: string): string[] {
  if (!source.includes('--')) return [];
  const texts: string[] = [];
  new Visitor({
    Literal: ({ value }) => {
      if (typeof value === 'string') texts.push(value);
    },
    TemplateLiteral: ({ quasis }) => {
      texts.push(quasis.map(({ value }) => value.raw).join('…'));
    },
  }).visit(parseSync('source.ts', source).program);
  return texts.filter(namesFlag);
}

test.each([
  ['"Force the promotion (--force)."', 1],
  ['`To copy it, run: template-hub replicate run --vmid ${vmid}`', 1],
  ['`template-hub replicate run --vmid ${vmid}`', 0],
  ['"Run: pvesh get /cluster/nextid --vmid 100"', 0],
])('%s has %i messages with a flag', (source, count) => {
  expect(listOffenders(source)).toHaveLength(count);
});

test('no message of the API names a flag of the CLI', () => {
  const files = globSync(sources, { cwd: root });
  expect(files).not.toEqual([]);
  expect(files.flatMap((file) => listOffenders(read(file)).map((text) => `${file}: ${text}`))).toEqual([]);
});
