import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LoneAnonymousOperationRule, NoDeprecatedCustomRule, parse, specifiedRules, validate } from 'graphql';
import { expect, test } from 'vitest';
import { mutation } from '../../src/cli/api/graphql.ts';
import { clonesQuery } from '../../src/domain/clone-groups.ts';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { createGraphiqlTabs } from '../../src/server/graphql/graphiql-examples.ts';

const schema = createSchema();
/** A page may show several operations in one block. */
const rules = [...specifiedRules, NoDeprecatedCustomRule].filter(
  (rule) => rule !== LoneAnonymousOperationRule,
);
const root = join(import.meta.dirname, '..', '..');

function readExamples(file: string): string[] {
  const text = readFileSync(join(root, file), 'utf8');
  return [...text.matchAll(/```graphql\n([\s\S]*?)```/g)].map(([, document = '']) => document);
}

const examples = globSync(['README.md', 'docs/**/*.md', 'test/docs/stable-core.md'], { cwd: root }).flatMap(
  (file) => readExamples(file).map((document, index) => [`${file} ${index + 1}`, document] as const),
);
const tabs = createGraphiqlTabs({ vmid: 9000, name: 'debian', node: 'pve1' }).map(
  (document, index) => [`GraphiQL tab ${index + 1}`, document] as const,
);

test.each([...examples, ...tabs])('the example %s is valid against the schema', (_name, document) => {
  expect(validate(schema, parse(document), rules).map(({ message }) => message)).toEqual([]);
});

test('the documents of the CLI, the dashboard and the examples use nothing that is deprecated', () => {
  const files = globSync(['src/{cli,dashboard}/**/*.{ts,tsx}', 'examples/typed-client/*.ts'], { cwd: root });
  const documents = files.flatMap((file) => {
    const source = readFileSync(join(root, file), 'utf8');
    const literals = [...source.matchAll(/\bgraphql\(\s*`([^`]+)`/g)].map(([, text = '']) => text);
    const mutations = [...source.matchAll(/\bmutation\(\s*'(\w+)',\s*'([^']+)'/g)].map(
      ([, name = '', fields = '']) => mutation(name, fields),
    );
    return [...literals, ...mutations].map((text) => ({ file, text }));
  });
  documents.push({ file: 'src/domain/clone-groups.ts', text: clonesQuery });
  expect(documents.length).toBeGreaterThan(100);
  const uses = documents.flatMap(({ file, text }) =>
    validate(schema, parse(text.replaceAll(/\$\{\w+\}/g, '__typename')), [NoDeprecatedCustomRule]).map(
      ({ message }) => `${file}: ${message}`,
    ),
  );
  expect(uses).toEqual([]);
});
