import { getImageKey } from '../../../domain/class-image.ts';
import { digest } from '../../../lib/digest.ts';
import type { ClassPlan } from './types.ts';

interface ClassFacts {
  /** The class's latest publication. */
  readonly publication: string | undefined;
  readonly machines: readonly { readonly number: number | null; readonly assignedTo: string | null }[];
}

/**
 * Covers whose VMs a plan creates and deletes, and from which image. The nodes of new guests are left out, because they
 * follow the load of the cluster.
 */
export function digestClassPlan(plan: ClassPlan, { publication, machines }: ClassFacts): string {
  const findUser = (number: number | undefined) => machines.find((row) => row.number === number)?.assignedTo;
  const image = plan.image?.content;
  return digest([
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
