import { globSync, readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import schema from '../../clusters.schema.json' with { type: 'json' };
import { legacyClusters } from '../cli/support.ts';

const validate = new Ajv({ allowUnionTypes: true }).compile(schema);
const cluster = { id: 'lab', host: 'pve1' };

test('the clusters file schema accepts the examples in the documentation', () => {
  const examples = globSync('docs/**/*.md').flatMap(
    (file) =>
      readFileSync(file, 'utf8').match(/(?<=^```yaml\n)(clusters|links|families):.*?(?=^```)/gms) ?? [],
  );
  expect(examples.length).toBeGreaterThan(2);
  for (const example of examples) expect(validate({ clusters: [], ...parse(example) }), example).toBe(true);
});

test('the clusters file schema accepts entries in the legacy format', () => {
  expect(validate([...legacyClusters, { id: 3, hosts: ['pve1'], port: '8006' }])).toBe(true);
});

test.each([
  { clusters: [{ id: 'lab' }] },
  { clusters: [{ host: 'pve1' }] },
  { clusters: [{ ...cluster, tokn: 'x' }] },
  { clusters: [{ ...cluster, replication: { sharedStorage: 'never' } }] },
  { clusters: [cluster], links: [{ from: 'lab' }] },
  { clusters: [cluster], families: [{ name: 'debian' }] },
])('the clusters file schema rejects %j', (file) => {
  expect(validate(file)).toBe(false);
});
