import { parseFamilyOffline, toApiDefinition } from '../../../features/families/index.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import { toEnumValue } from '../../rules.ts';

const saveDocument = graphql(mutation('saveFamily', 'members { clusterId vmid name version claimedBy }'));

/** Creates or replaces a family, and returns the originals that match it. */
export async function requestSave(api: ApiClient, definition: unknown, dryRun = false) {
  const { members } = await mutate(api, saveDocument, { definition: toDefinitionInput(definition), dryRun });
  return members ?? [];
}

/** Validates a family in the format of the clusters file, and converts it to GraphQL input. */
export function toDefinitionInput(definition: unknown) {
  const spec = parseFamilyOffline(definition);
  return { ...toApiDefinition(spec), channels: toEnumValue(spec.channels) };
}
