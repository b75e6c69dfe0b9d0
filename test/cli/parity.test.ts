import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema } from 'graphql';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

// The linter and knip reject unused documents and modules, so every document belongs to a command.
test('every GraphQL mutation is used by a CLI command', () => {
  const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));
  const folder = join(root, 'src', 'cli', 'commands');
  const source = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('\n');
  const documents = source.matchAll(
    /graphql\(\s*(?:`\s*mutation\b[^{]*\{\s*(?:\w+: )?|mutation\(\s*')(\w+)/g,
  );
  const sent = new Set(Array.from(documents, ([, mutation]) => mutation));
  // `template-hub doctor` calls the diagnosis directly, because it must work without a database.
  expect(source).toMatch(/\bdiagnose\w*\(/);
  sent.add('diagnoseCluster');
  expect(sent).toEqual(new Set(Object.keys(schema.getMutationType()?.getFields() ?? {})));
});
