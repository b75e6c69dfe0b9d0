import { expect, onTestFinished } from 'vitest';
import type { GuestKind } from '../../../src/proxmox/guests/address.ts';
import { Administrator } from '../../workflows/support/administrator.ts';
import { expectTrueDescent, listRows, queryClones, type Answer } from '../../workflows/support/clones.ts';
import type { Template } from '../../workflows/support/observer.ts';
import {
  openSimulatedLab,
  type SimulatedLab,
  type SimulatedLabSettings,
} from '../../workflows/support/simulated-lab.ts';

export const name = 'noble';
/** Long enough for a new image to reach the other node, and for a reading of the cluster to expire. */
export const settleMs = 150_000;

/** Starts a server with default settings beside two nodes, which serve the template `noble`. */
export async function openSite(settings: SimulatedLabSettings & { kind?: GuestKind } = {}) {
  const lab = await openSimulatedLab({ hasTwoNodes: true, ...settings });
  onTestFinished(() => lab.close());
  const admin = new Administrator(lab, { kind: settings.kind ?? 'qemu', replicaSuffix: '-replica' });
  const original = await admin.make({ name });
  await lab.sleep(settleMs);
  return {
    lab,
    admin,
    original,
    findReplica: () => admin.resolve(name, 'pve2'),
    /** Rebuilds the original under its VMID, and does not wait for the server. */
    rebuild: async (): Promise<Template> => {
      await admin.delete(original);
      return admin.make({ name, vmid: original.vmid });
    },
    /** Returns the answer for a template, after checking it against the simulator's disks. */
    ask: async ({ vmid }: { vmid: number } = original): Promise<Answer> => {
      await lab.simulator.control({ do: 'broadcast' });
      const answer = await queryClones(lab, vmid);
      await expectTrueDescent(lab, answer);
      expect(listRows(answer).filter((row) => /-replica$|^previous-/.test(row.name))).toEqual([]);
      expect(listDependencies(lab)).toEqual(expect.arrayContaining(listLinkedClones(answer)));
      return answer;
    },
  };
}

/** Lists the guests because of which the simulator refuses to delete another, by VMID. */
export function listDependencies({ simulator }: SimulatedLab) {
  const volumes = simulator.state().clusters.flatMap((cluster) => cluster.volumes);
  return volumes
    .flatMap(({ vmid = 0, node, parent }) => {
      const base = parent && volumes.find((other) => other.node === node && other.volid.endsWith(parent));
      return base ? { vmid, baseVmid: base.vmid } : [];
    })
    .toSorted((a, b) => a.vmid - b.vmid);
}

/** Lists what an answer claims, in the form of `listDependencies`. */
export function listLinkedClones(answer: Answer) {
  return listRows(answer)
    .filter(({ evidence }) => evidence === 'LINKED')
    .map(({ vmid, baseVmid }) => ({ vmid, baseVmid }))
    .toSorted((a, b) => a.vmid - b.vmid);
}
