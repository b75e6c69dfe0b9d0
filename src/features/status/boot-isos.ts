/** Reports the copies whose first boot device is an empty CD drive, although their original has an ISO image in it. */
import { createProblem } from '../../domain/problem.ts';
import { createRemedy, shellStep } from '../../domain/remedy.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { ProblemSource } from './problem.ts';

export const readEmptyBootDrives: ProblemSource = async ({ prisma }, clusterIds) => {
  // The original of a link copy is in another cluster. A class warns in its plan instead.
  const rows = await prisma.template.findMany({
    where: { state: 'PRESENT', bootCdDrive: { not: null }, buildId: { not: null }, isClassTemplate: false },
    orderBy: { vmid: 'asc' },
  });
  return [...Map.groupBy(rows, ({ buildId, bootCdDrive }) => `${buildId} ${bootCdDrive}`).values()].flatMap(
    (build) => {
      const original = build.find(({ isReplica, bootIso }) => !isReplica && bootIso !== null);
      if (!original) return [];
      const { name, bootCdDrive, bootIso } = original;
      const option = `--${bootCdDrive} ${quoteShell(`${bootIso},media=cdrom`)}`;
      const empty = build.filter(
        (row) => row.bootIso === null && (row.isReplica || row.sourceClusterId !== null),
      );
      return clusterIds.flatMap((clusterId) => {
        const copies = empty.flatMap(({ vmid, node, ...row }) =>
          row.clusterId === clusterId && node !== null ? { vmid, node } : [],
        );
        if (copies.length === 0) return [];
        const nodes = [...new Set(copies.map(({ node }) => node))].sort();
        const insertions = copies.map(({ vmid, node }) => shellStep(node, `qm set ${vmid} ${option}`));
        return createProblem(
          { clusterId, nodes },
          {
            kind: 'DEGRADED',
            severity: 'WARNING',
            code: 'ISO_EJECTED',
            subject: 'templates',
            discriminator: original.id,
            title: 'Boot ISO missing',
            summary: `${name} boots from ${bootIso}, but the drive is empty in ${copies.length} of its copies`,
            message: `${name} boots from ${bootIso}, but its copies on ${nodes.join(', ')} have an empty drive`,
            remedies: [
              createRemedy('Upload the same file to their nodes, and insert it', ...insertions),
              createRemedy('Eject it from the original if it is not needed'),
            ],
          },
        );
      });
    },
  );
};
