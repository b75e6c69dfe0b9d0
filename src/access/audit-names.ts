/** Names the token or webhook of an audited action, which its input identifies only by a number. */
import type { Database } from '../store/database.ts';
import { redactText } from './redaction.ts';

/** Returns the kind of resource that an action such as `revokeToken` applies to, if its name must be looked up. */
export function findNamedKind(action: string): 'token' | 'webhook' | undefined {
  if (action.endsWith('Token')) return 'token';
  return action.endsWith('Webhook') ? 'webhook' : undefined;
}

/**
 * Adds the name to a target such as `token 2`, which becomes `token 2 (alice)`. A webhook is named by its host, because
 * the rest of its URL can be a secret. Other targets are returned as they are.
 */
export async function addTargetName(
  { apiToken, webhook }: Pick<Database, 'apiToken' | 'webhook'>,
  target: string,
): Promise<string> {
  const [start, kind, id] = /^(token|webhook) (\d{1,9})(?=,|$)/.exec(target) ?? [];
  if (start === undefined) return target;
  const where = { id: Number(id) };
  const name =
    kind === 'token'
      ? (await apiToken.findUnique({ where }))?.name
      : URL.parse((await webhook.findUnique({ where }))?.url ?? '')?.host;
  return name === undefined ? target : `${start} (${redactText(name)})${target.slice(start.length)}`;
}
