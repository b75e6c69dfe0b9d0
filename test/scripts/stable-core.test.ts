import { buildSchema, parse, print, visit, type ASTNode } from 'graphql';
import { expect, test } from 'vitest';
import { listCoreBreaks, stableRootFields, type CoreSources } from '../../scripts/stable-core.ts';
import { readPage } from '../support/markdown.ts';

const fence = (operation: string) => `\`\`\`graphql\n${operation}\n\`\`\`\n`;

const base: CoreSources = {
  schema: `
    type Query { template(vmid: Int): Template, stats: Stats!, headline: String }
    type Mutation { replicate(input: Input!): Payload!, pause: Boolean }
    input Input { vmids: [Int!], limits: Limits, dryRun: Boolean = false, "Experimental: x." link: String }
    input Limits { rate: Int }
    type Template {
      name: String!, state: State, source: Template, family: Family, old: Int @deprecated
      "It may change in any release." generation: String
    }
    enum State { PRESENT MISSING }
    type Family { title: String }
    type Stats { total: Int, byNode: [NodeCount!], byState: [StateCount!] }
    type NodeCount { node: String, count: Int }
    type StateCount { amount: Int }
    type Payload { runs: [Run!] }
    type Run { status: String, percent: Int }`,
  readme: fence('mutation { replicate(input: {}) { runs { status } } }'),
  reference: `## Core operations\n\n${fence('{ stats { byNode { node } } }')}\n## Queries\n\n${fence('{ stats { byState { amount } } }')}`,
};

function edit(old: string, now: string): CoreSources {
  expect(base.schema).toContain(old);
  return { ...base, schema: base.schema.replace(old, now) };
}

test.each([
  ['a root field', 'stats: Stats!,', ''],
  ['an argument', '(vmid: Int)', ''],
  ['an input field', 'vmids: [Int!],', ''],
  ['a nested input field', 'rate: Int', 'rate: Int!'],
  ['a default value', '= false', '= true'],
  ["a result's scalar field", 'total: Int,', ''],
  ["a field's type", 'name: String!', 'name: String'],
  ['an enum value', 'MISSING', ''],
  ['a deprecated field', 'old: Int @deprecated', ''],
  ['an object that the README selects', 'percent: Int', ''],
  ['an object that the reference selects', 'count: Int', ''],
  ['a selected field that leads to a core object', 'byNode: [NodeCount!],', ''],
  ['another field that leads to a core object', 'source: Template,', ''],
])('breaking %s is refused, even if the examples go too', (_name, old, now) => {
  expect(listCoreBreaks(base, edit(old, now), '0.13.0')).toHaveLength(1);
  expect(listCoreBreaks(base, { ...edit(old, now), readme: '', reference: '' }, '0.13.0')).toHaveLength(1);
});

test.each([
  ['removing another query', 'headline: String', ''],
  ['removing another mutation', 'pause: Boolean', ''],
  ['removing an internal field', '"It may change in any release." generation: String', ''],
  ['removing an experimental input field', '"Experimental: x." link: String', ''],
  ['removing a field that leads out of the core', 'family: Family,', ''],
  ["changing an object of the reference's other examples", 'amount: Int', 'amount: String'],
  ['adding a field', 'total: Int', 'total: Int, bytes: Int'],
  ['deprecating a field', 'total: Int', 'total: Int @deprecated'],
])('%s does not break the core', (_name, old, now) => {
  expect(listCoreBreaks(base, edit(old, now), '0.13.0')).toEqual([]);
});

test.each([
  ['marking it as experimental', edit('total: Int', '"Experimental: x." total: Int')],
  ["removing the README's example", { ...base, readme: '' }],
  ["removing the reference's example", { ...base, reference: '' }],
])('an element cannot leave the core by %s', (_name, after) => {
  expect(listCoreBreaks(base, after, '0.13.0')).not.toEqual([]);
});

test.each([
  ['0.13.0-dev', 1],
  ['1.0.0', 1],
  ['1.12.0', 1],
  ['2.0.0-dev', 0],
  ['2.0.0', 0],
])('in version %s, removing a core field gives %i refusals', (version, count) => {
  expect(listCoreBreaks(base, edit('total: Int,', ''), version)).toHaveLength(count);
});

const real: CoreSources = {
  schema: readPage('schema.graphql'),
  readme: readPage('README.md'),
  reference: readPage('docs/reference/graphql.md'),
};

test.each([
  ['Stats', 'templatesByNode', true],
  ['Template', 'isReplica', true],
  ['ReplicateInput', 'vmids', true],
  ['CreateClassPayload', 'userErrors', true],
  ['Template', 'generation', false],
  ['Query', 'headline', false],
])('%s.%s is in the core of our schema: %s', (type, field, expected) => {
  const removeField = (node: ASTNode) =>
    'fields' in node && 'name' in node && node.name.value === type
      ? { ...node, fields: node.fields?.filter(({ name }) => name.value !== field) }
      : undefined;
  const document = parse(real.schema);
  const edited = visit(document, {
    ObjectTypeDefinition: removeField,
    InputObjectTypeDefinition: removeField,
  });
  expect(edited).not.toBe(document);
  const breaks = listCoreBreaks(real, { ...real, schema: print(edited) }, '0.13.0');
  expect(breaks.length > 0).toBe(expected);
});

test('exactly the stable root fields say "Stable", and the reference names each', () => {
  const schema = buildSchema(real.schema);
  const marked = [schema.getQueryType(), schema.getMutationType(), schema.getSubscriptionType()]
    .flatMap((type) => Object.values(type?.getFields() ?? {}))
    .filter(({ description }) => description?.includes('Stable'));
  expect(marked.map(String).toSorted()).toEqual(stableRootFields.toSorted());
  const promise = real.reference.split('\n').find((line) => line.includes('**stable core**'));
  for (const { name } of marked) expect(promise).toContain(`\`${name}\``);
});
