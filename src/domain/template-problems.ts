/** Decides which problems the dashboard and the CLI show with a template. */

interface Guest {
  readonly clusterId: string | null;
  readonly vmid: number;
  readonly state: string;
  readonly isClassTemplate: boolean;
}

/** Selects the problems of a template and of its copies. The VMID of a deleted one may now be another guest's. */
export function selectTemplateProblems<
  Problem extends { readonly clusterId: string | null; readonly vmids: readonly number[] },
>(problems: readonly Problem[], template: Guest & { readonly replicas: readonly Guest[] }): Problem[] {
  // An original's `replicas` include the class bases that were made from it, which have other content.
  const copies = template.replicas.filter(
    ({ isClassTemplate }) => isClassTemplate === template.isClassTemplate,
  );
  const guests = [template, ...copies].filter(({ state }) => state !== 'MISSING');
  return problems.filter(({ clusterId, vmids }) =>
    guests.some((guest) => guest.clusterId === clusterId && vmids.includes(guest.vmid)),
  );
}
