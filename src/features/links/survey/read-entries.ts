import { describeError } from '../../../lib/hub-error.ts';
import { getPermissions, type Permissions } from '../../../proxmox/endpoints/access.ts';
import { getClusterStatus } from '../../../proxmox/endpoints/cluster-status.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { Entry, Link } from '../link.ts';
import type { LinkTools } from '../links-options.ts';
import type { EntryFacts } from '../plan/link-plan.ts';

interface Asking {
  link: Link;
  /** Paths that the token needs rights on. */
  paths: readonly string[];
  signal?: AbortSignal;
}

/** Knocks at each entry of a link with its own token: who answers there, and what may it do? */
export function readEntries(tools: LinkTools, asking: Asking): Promise<EntryFacts[]> {
  return Promise.all(asking.link.entries.map((entry) => readEntry(tools, entry, asking)));
}

async function readEntry(
  tools: LinkTools,
  entry: Entry,
  { link, paths, signal }: Asking,
): Promise<EntryFacts> {
  const client = tools.connect(link, entry);
  try {
    const permissions = await readPermissions(client, paths, signal);
    const { members } = await getClusterStatus(client, { signal });
    const node = members.find(({ local }) => local)?.name;
    const fault = node === undefined ? `${entry.host} does not say which node it is` : undefined;
    return { entry, node, permissions, fault };
  } catch (error) {
    signal?.throwIfAborted();
    if (isProxmoxError(error)) return { entry, fault: describeError(error) };
    throw error;
  } finally {
    client.close();
  }
}

/** Each path is asked for by itself: a list of all names only those that somebody gave rights on. */
async function readPermissions(
  client: ProxmoxClient,
  paths: readonly string[],
  signal?: AbortSignal,
): Promise<Permissions> {
  const answers = await Promise.all(
    paths.map(async (path) => {
      const held = await getPermissions(client, { path, signal });
      return [path, held[path] ?? {}] as const;
    }),
  );
  return Object.fromEntries(answers);
}
