/** A teacher's clone keeps the name of its original, and has replicas by the time that it is registered as a base. */
import { ok } from 'node:assert/strict';
import { z } from 'zod';
import { publish } from '../../../workflows/support/aftermath.ts';
import { clusterId } from '../../../workflows/support/lab.ts';
import { passHours } from '../../../workflows/support/meaning.ts';
import { mutate } from '../../../workflows/support/mutations.ts';
import { findFalseStatus } from '../../../workflows/support/verdict.ts';
import type { Workflow } from '../../../workflows/support/workflow.ts';

export const lateRegistration: Workflow = {
  title: "register a base three minutes late, under its original's name",
  async run(admin) {
    const { lab } = admin;
    const original = await publish(admin, { name: 'noble' });
    const base = await admin.make({ name: 'noble', from: original });
    await lab.sleep(3 * 60_000);
    const name = `course${base.vmid}`;
    const created = await mutate(
      admin,
      `createClass(input: { clusterId: "${clusterId}", name: "${name}", sourceVmid: ${original.vmid} })`,
      'class { databaseId }',
      { class: z.object({ databaseId: z.int() }) },
    );
    const owner = `classId: ${created.class.databaseId}`;
    const registration = `${owner}, vmid: ${base.vmid}, sourceVmid: ${original.vmid}`;
    await mutate(admin, `registerClassTemplate(input: { ${registration} })`, '', {});
    await passHours(admin, 2);
    const byName = { ...original, proxmoxNames: [`${original.name}-replica`], exemptNodes: [original.node] };
    const beside = { ...original, exemptNodes: lab.nodes.filter((node) => node !== original.node) };
    // The base's replicas waste space, which is no reason for the original's name to fail.
    const defect = await findFalseStatus(lab, [byName, beside], [{ codes: ['CLASS_BASE_REPLICATED'] }]);
    await mutate(admin, `deleteClass(input: { ${owner}, confirm: "${name}" })`, '', {});
    ok(defect === undefined, defect);
  },
};
