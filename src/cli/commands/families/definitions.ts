import { z } from 'zod';
import { familySchema, parseFamilyOffline, toApiDefinition } from '../../../features/families/index.ts';
import { dropAllNulls } from '../../../lib/validation.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import { selectFields, toEnumValue } from '../../rules.ts';
import { effectFields } from '../effects.ts';

const saveDocument = graphql(
  mutation('saveFamily', 'members { clusterId vmid name version claimedBy } effects { ...EffectFields }'),
  [effectFields],
);

/** Creates or replaces a family, and returns the originals that match it. A dry run also returns the effects. */
export async function requestSave(api: ApiClient, definition: unknown, dryRun = false) {
  const { members, effects } = await mutate(api, saveDocument, {
    definition: toDefinitionInput(definition),
    dryRun,
  });
  return { members: members ?? [], effects };
}

/** Validates a family in the format of the clusters file, and converts it to GraphQL input. */
export function toDefinitionInput(definition: unknown) {
  const spec = parseFamilyOffline(definition);
  return { ...toApiDefinition(spec), channels: toEnumValue(spec.channels) };
}

const { version, aliases: _aliases, ...settings } = familySchema.in.shape;
// gql.tada needs a literal type, so the cast hides these fields from it.
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const selection = selectFields(z.object({ ...settings, version: version.unwrap().in })) as '';
const definitionDocument = graphql(
  `query ($name: String!) { family(name: $name) { definition { name channels aliases { channel name } ${selection} } } }` as const,
);

/** Returns a family in the format of the clusters file, or undefined if it does not exist. */
export async function fetchDefinition(api: ApiClient, name: string): Promise<object | undefined> {
  const { definition } = (await api.request(definitionDocument, { name })).family ?? {};
  if (!definition) return undefined;
  const aliases = Object.fromEntries(definition.aliases.map((alias) => [alias.channel, alias.name]));
  return z
    .looseObject({})
    .parse(dropAllNulls({ ...definition, aliases, channels: definition.channels.toLowerCase() }));
}
