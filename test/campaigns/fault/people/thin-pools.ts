import { runCommand } from '../support/administrator.ts';
import { listRootCommands } from './remedies.ts';
import type { Session } from './session.ts';
import { locations, type Location } from './world.ts';

/** The requests that write a disk, each combined with the part of the pool that runs out. */
export const poolFills = ['clone', 'migrate', 'remote_migrate'].flatMap((request) =>
  ['data', 'metadata'].map((part) => ({ request, part })),
);

const poolBytes = 500 * 1024 ** 3;
/** Enough for an EFI disk, so that every volume can be created, but less than the data of a template. */
const leftBytes = 768 * 1024;
const name = 'vm-8999-disk-0';

const lastingName = 'vm-8998-disk-0';

/** Fills a node's pool beyond the policy's reserve, until `freePools` is called. */
export async function blockPool(session: Session, { clusterId, node }: Location): Promise<void> {
  const { storage, oracle } = session;
  if (oracle.fullNodes.has(node)) return;
  session.log?.(`  fill the pool on ${node}`);
  oracle.fullNodes.add(node);
  const volume = { storage, node, name: lastingName, format: 'raw', size: poolBytes, data: 0.95 * poolBytes };
  await session.change(clusterId, { do: 'add-volume', volume });
}

export async function freePools(session: Session): Promise<void> {
  const { storage, oracle } = session;
  for (const { clusterId, node } of locations) {
    if (!oracle.fullNodes.delete(node)) continue;
    session.log?.(`  free the pool on ${node}`);
    await session.change(clusterId, { do: 'remove-volume', storage, node, name: lastingName });
  }
}

/**
 * Replicates while another guest fills the pool of the first copy of the given kind, after Template Hub's last
 * chance to check it. Then frees the space and retries the failed copies, as their error message advises.
 */
export async function runWithFullPool(
  session: Session,
  { request, part }: (typeof poolFills)[number],
): Promise<void> {
  const { simulator, storage } = session;
  await freePools(session);
  let filled: (typeof locations)[number][] = [];
  session.beforeRequest = async ({ method, path, body }) => {
    if (method !== 'POST' || !path.endsWith(`/${request}`) || filled.length > 0) return;
    const target = new URLSearchParams(body?.toString()).get('target') ?? /nodes\/(\w+)/.exec(path)?.[1];
    filled = locations.filter(({ clusterId, node }) =>
      request === 'remote_migrate' ? clusterId === 'edge' : node === target,
    );
    for (const { clusterId: cluster, node } of filled) {
      session.log?.(`  fill the ${part} of the pool on ${node} during ${request}`);
      session.oracle.fullNodes.add(node);
      const volumes = simulator.state().clusters.flatMap((item) => item.volumes);
      const used = volumes.reduce((sum, volume) => sum + (volume.node === node ? volume.data : 0), 0);
      const data = poolBytes - used - leftBytes;
      await simulator.control(
        part === 'data'
          ? {
              do: 'add-volume',
              cluster,
              volume: { storage, node, name, format: 'raw', size: poolBytes, data },
            }
          : { do: 'fault-on', cluster, fault: { kind: 'metadata-full', storage, node } },
      );
    }
  };
  await session.run();
  session.beforeRequest = undefined;
  for (const { clusterId, node } of filled)
    await session.change(
      clusterId,
      part === 'data'
        ? { do: 'remove-volume', storage, node, name }
        : { do: 'fault-off', kind: 'metadata-full' },
    );
  session.oracle.fullNodes.clear();
  await session.mutate('replicate', { retry: true });
  await removeStoppedTransfers(session);
  await session.scan();
}

/** Runs the commands that the status recommends for the locked guest of a stopped transfer. */
async function removeStoppedTransfers(session: Session): Promise<void> {
  const cluster = 'edge';
  for (const { code, clusterId, commands } of await session.oracle.listProblems()) {
    if (code !== 'LEFTOVER_GUEST' || clusterId !== cluster) continue;
    for (const { command, node } of listRootCommands(commands)) {
      session.log?.(`  run "${command}" on ${node}`);
      await runCommand(
        { cluster, state: () => session.simulator.state(), control: (step) => session.change(cluster, step) },
        command,
        node,
      );
    }
  }
}
