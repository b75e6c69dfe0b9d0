import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

const order = 'query ($w: [TemplateOrder!]) { templates(orderBy: $w) { totalCount } }';
const filter = 'query ($w: TemplateWhere) { templates(where: $w) { totalCount } }';
const webhook = 'mutation ($w: CreateWebhookInput!) { createWebhook(input: $w) { userErrors { code } } }';

describe('with INTROSPECTION=false', () => {
  let hub: StartedHub;
  beforeAll(async () => {
    hub = await startHub({ empty: true, settings: { introspection: false } });
  });
  afterAll(() => hub.close());

  it.each([
    [
      'an unknown input field',
      filter,
      { nam: { eq: 'x' } },
      'Variable "$w" has invalid value: Expected value not to include unknown field "nam".',
    ],
    [
      'an unknown enum value',
      filter,
      { state: { eq: 'PRESNT' } },
      'Variable "$w" has invalid value at .state.eq: Value "PRESNT" does not exist in its enum.',
    ],
    [
      'a required field missing from a variable',
      order,
      [{}],
      'Variable "$w" has invalid value at [0]: Expected value to include a required field.',
    ],
    [
      'a required field missing from a literal',
      '{ templates(orderBy: [{}]) { totalCount } }',
      null,
      'Expected value to include a required field.',
    ],
    ['a missing required argument', '{ cluster { name } }', null, 'A required argument is missing.'],
    [
      'a variable of the wrong type',
      'query ($w: Int) { templates(where: $w) { totalCount } }',
      null,
      'Variable "$w" used in position expecting another type.',
    ],
    [
      'a non-enum value',
      '{ templates(orderBy: [{ field: 1, direction: ASC }]) { totalCount } }',
      null,
      'An enum cannot represent non-enum value: 1.',
    ],
    [
      'an unknown argument',
      '{ templates(wher: 1) { totalCount } }',
      null,
      'Unknown argument "wher" on field "templates".',
    ],
    [
      'a selection on a scalar',
      '{ templates { totalCount { x } } }',
      null,
      'Field "totalCount" must not have a selection since its type has no subfields.',
    ],
    [
      'a nullable variable',
      'query ($w: String) { cluster(clusterId: $w) { name } }',
      null,
      'Variable "$w" used in position expecting another type.',
    ],
    ['an unknown field', '{ stats { totalTemplate } }', null, 'Cannot query field "totalTemplate".'],
    ['a missing selection', '{ clusters }', null, 'Field "clusters" must have a selection of subfields.'],
  ])('the error for %s reveals no schema names', async (_name, document, w, message) => {
    const { errors } = await hub.query(document, w ? { w } : {});
    expect(errors?.[0]?.message).toBe(message);
  });
});

it('the error for a misspelled input field does not include a secret from the input', async () => {
  const hub = await startHub({ empty: true });
  const w = { url: 'https://example.org', secret: 'hunter2', kind: ['MOVED'] };
  const { errors } = await hub.query(webhook, { w });
  await hub.close();
  expect(errors?.[0]?.message).toMatch(/unknown field "kind"\. Did you mean "kinds"\?$/);
  expect(JSON.stringify(errors)).not.toContain('hunter2');
});
