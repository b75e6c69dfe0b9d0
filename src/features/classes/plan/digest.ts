import { getImageKey } from '../../../domain/class-image.ts';
import { digest } from '../../../lib/digest.ts';
import type { MachineRow } from '../model.ts';
import type { ClassPlan } from './types.ts';

interface ClassFacts {
  readonly name: string;
  /** The class's latest publication. */
  readonly publication: string | undefined;
  readonly machines: readonly Pick<MachineRow, 'number' | 'assignedTo' | 'proxmoxUser'>[];
  /** The numbers of the students who leave the class. They may have no VM for the plan to delete. */
  readonly leaving?: readonly number[];
}

/**
 * Covers who leaves the class, whose VMs a plan creates and deletes, and from which image. The nodes of new guests are
 * left out, because they follow the load of the cluster.
 */
export function digestClassPlan(
  plan: ClassPlan,
  { name, publication, machines, leaving }: ClassFacts,
): string {
  const findUser = (number: number | undefined) => {
    const { assignedTo, proxmoxUser } = machines.find((row) => row.number === number) ?? {};
    return [assignedTo, proxmoxUser];
  };
  const image = plan.image?.content;
  return digest([
    name,
    leaving?.map(findUser),
    // Each plan of a publication gives it a new key.
    publication,
    image && image.kind !== 'PUBLICATION' && getImageKey(image),
    plan.create
      .filter(({ role }) => role !== 'BASE')
      .map(({ role, number, source }) => [
        number,
        findUser(number),
        role === 'TEACHER' && source?.generation,
      ]),
    [...plan.remove, ...plan.attempt]
      .toSorted((a, b) => a.vmid - b.vmid)
      .map(({ vmid, number, fingerprint }) => [vmid, fingerprint, findUser(number)]),
    plan.rollBack.map(({ vmid }) => vmid),
  ]);
}
