/** Runs the everyday workflows of `test/workflows/` in whatever state the other actions have left. */
import { housekeeping } from '../../../workflows/housekeeping.ts';
import { cloning, rebuilding } from '../../../workflows/renewing.ts';
import { Administrator } from '../../../workflows/support/administrator.ts';
import { describeFailure } from '../../../workflows/support/diagnosis.ts';
import type { Lab } from '../../../workflows/support/lab.ts';
import { accessSimulator } from '../../../workflows/support/simulated-lab.ts';
import type { Session } from './session.ts';
import { choose } from './targets.ts';
import { freePools } from './thin-pools.ts';
import { administratorToken } from './world.ts';

/** The others need a policy, a family or a storage type of their own. */
const workflows = [...rebuilding, ...cloning, ...housekeeping].filter(({ hasCloudImage }) => !hasCloudImage);

/** The names that the workflows give to their templates. No other action uses them. */
const ownNames = /\b(?:noble|ubuntu|web|firewall|trixie)\b/;

function openLab({ hub, simulator, clock, storage, model }: Session): Lab {
  const token = administratorToken.replace('PVEAPIToken=', '');
  return {
    ...accessSimulator({ simulator, installation: hub, clock, token }),
    nodes: ['pve1', 'pve2', 'pve3', 'pve4'],
    storage,
    // The other actions take the lowest free VMIDs from 9000.
    firstVmid: 9500 + (model.serial % 40) * 10,
    isOwnGuest: ({ name }) => ownNames.test(name),
    isOwnProblem: ({ message }) => ownNames.test(message),
  };
}

/** A workflow expects every node to get its copies at once. Its guests are deleted afterwards. */
export const runWorkflow = choose(
  () => workflows,
  async (session, workflow) => {
    session.log?.(`  ${workflow.title}`);
    await freePools(session);
    await session.setPolicy({ isSelective: false, excludedNode: undefined, isScheduled: false });
    await session.run();
    const admin = new Administrator(openLab(session), { kind: 'qemu', replicaSuffix: '-replica' });
    await workflow.run(admin).catch(async (error: unknown) => {
      session.oracle.report('not_converged', `${workflow.title}: ${await describeFailure(admin.lab, error)}`);
    });
    for (const { vmid } of session.guests.filter(({ name }) => ownNames.test(name)))
      await session.change('lab', { do: 'remove-guest', vmid, task: true });
    await session.scan();
  },
);
