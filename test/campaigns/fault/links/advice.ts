import { readLeftoverVolumes } from '../../../../src/guests/index.ts';
import type { SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import { cleanupCommandPattern, runCommand, type Administration } from '../support/administrator.ts';

/** A cleanup command that Template Hub recommends running as root on a node. */
interface Advice {
  readonly cluster: string;
  readonly node: string;
  readonly command: string;
  readonly vmid: number;
}

/** Extracts the recommended cleanup commands from leftover guests and finished steps. */
export async function readAdvice({ prisma }: Store, { clusters }: SimulatorState): Promise<Advice[]> {
  const leftovers = await prisma.leftoverGuest.findMany();
  const steps = await prisma.replicationStep.findMany({
    where: { phase: { in: ['DONE', 'FAILED', 'CANCELLED'] } },
  });
  const left = await readLeftoverVolumes(
    prisma,
    clusters.map(({ id }) => id),
  );
  const fresh = [
    ...steps.flatMap(({ errorMessage }) => parse(errorMessage)),
    ...left.map(({ clusterId, node, volume, vmid }) => ({
      cluster: clusterId,
      node,
      command: `pvesm free ${volume}`,
      vmid,
    })),
  ].filter(stillApplies);
  return [...leftovers.flatMap(({ reason }) => parse(reason)), ...fresh];

  function parse(text: string | null): Advice[] {
    return [...(text ?? '').matchAll(cleanupCommandPattern)].flatMap(([, command = '', node = '']) => {
      const cluster = clusters.find(({ nodes }) => nodes.some(({ name }) => name === node))?.id;
      const vmid = /(?:(?:qm|pct) unlock |pvesm free .*(?:vm|subvol)-)(\d+)/.exec(command)?.[1];
      return cluster === undefined || vmid === undefined
        ? []
        : [{ cluster, node, command, vmid: Number(vmid) }];
    });
  }

  /** Checks whether a command still applies, because the messages of finished steps are never updated. */
  function stillApplies({ cluster, vmid, command }: Advice): boolean {
    const { guests = [], volumes = [] } = clusters.find(({ id }) => id === cluster) ?? {};
    if (/^pves[hm] /.test(command)) return volumes.some(({ volid }) => command.endsWith(` ${volid}`));
    return guests.some((guest) => guest.vmid === vmid && guest.lock !== undefined);
  }
}

/**
 * Runs the recommended commands and returns their count. After destroying a guest, also removes its leftover
 * volumes, as the message instructs.
 */
export async function followLinkAdvice(administration: Omit<Administration, 'cluster'>): Promise<number> {
  const { store, state, control } = administration;
  const advice = await readAdvice(store, state());
  for (const { cluster, node, command, vmid } of advice) {
    await runCommand({ ...administration, cluster }, command, node);
    if (!command.includes('destroy')) continue;
    const { volumes = [], guests = [] } = state().clusters.find(({ id }) => id === cluster) ?? {};
    if (guests.some((guest) => guest.vmid === vmid)) continue;
    for (const { volid, node: at } of volumes.filter((volume) => volume.vmid === vmid)) {
      const [storage = '', name = ''] = volid.split(/:(.*)/s);
      await control({ do: 'remove-volume', cluster, storage, name, node: at });
    }
  }
  return advice.length;
}
