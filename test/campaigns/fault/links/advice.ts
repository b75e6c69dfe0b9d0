import type { SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import { runCommand, type Administration } from '../support/administrator.ts';

/** What root is asked to run on a node. */
interface Advice {
  readonly cluster: string;
  readonly node: string;
  readonly command: string;
  /** The guest that it is about. */
  readonly vmid: number;
}

/** What the API asks an administrator to do now: of guests that are left over, and of steps that have ended. */
export async function readAdvice({ prisma }: Store, { clusters }: SimulatorState): Promise<Advice[]> {
  const loose = await prisma.looseGuest.findMany({ where: { reason: { contains: 'run "' } } });
  const steps = await prisma.replicationStep.findMany({
    where: { phase: { in: ['DONE', 'FAILED', 'CANCELLED'] }, errorMessage: { contains: 'run "' } },
  });
  const fresh = steps.flatMap(({ errorMessage }) => parse(errorMessage)).filter(isStillSo);
  return [...loose.flatMap(({ reason }) => parse(reason)), ...fresh];

  function parse(text: string | null): Advice[] {
    return [...(text ?? '').matchAll(/run "([^"]+)" on ([\w-]+)/g)].flatMap(([, command = '', node = '']) => {
      const cluster = clusters.find(({ nodes }) => nodes.some(({ name }) => name === node))?.id;
      const vmid = /(?:(?:qm|pct) unlock |pvesm free .*(?:vm|subvol)-)(\d+)/.exec(command)?.[1];
      return cluster === undefined || vmid === undefined
        ? []
        : [{ cluster, node, command, vmid: Number(vmid) }];
    });
  }

  /** A step's words stay when it is over: whoever follows them looks first whether they still hold. */
  function isStillSo({ cluster, vmid, command }: Advice): boolean {
    const { guests = [], volumes = [] } = clusters.find(({ id }) => id === cluster) ?? {};
    if (command.startsWith('pvesm')) return volumes.some(({ volid }) => command.endsWith(` ${volid}`));
    return guests.some((guest) => guest.vmid === vmid && guest.lock !== undefined);
  }
}

/** Runs what is asked for, and nothing else. Who destroys a guest looks for its volumes afterwards, as he is told. */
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
