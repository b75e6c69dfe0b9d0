import { mutate, type ApiClient } from '../../api/client.ts';
import { graphql, mutation } from '../../api/graphql.ts';

const saveDocument = graphql(mutation('saveFamily', 'members { clusterId vmid name version claimedBy }'));

/** Creates or replaces a family, and returns the originals that match it. */
export async function requestSave(api: ApiClient, definition: unknown, dryRun = false) {
  const { members } = await mutate(api, saveDocument, { rules: JSON.stringify(definition), dryRun });
  return members ?? [];
}
