/** Runs the everyday workflows and the accidents of `test/workflows/` in whatever state the other actions have left. */
import { z } from 'zod';
import { exitCodes } from '../../../../src/cli/errors.ts';
import { isHeldUp } from '../../../../src/domain/plan-line.ts';
import { HubError } from '../../../../src/lib/hub-error.ts';
import { accidents } from '../../../workflows/accidents.ts';
import { housekeeping } from '../../../workflows/housekeeping.ts';
import { sharedNames } from '../../../workflows/names.ts';
import { cloning, rebuilding } from '../../../workflows/renewing.ts';
import { Administrator } from '../../../workflows/support/administrator.ts';
import { describeFailure } from '../../../workflows/support/diagnosis.ts';
import type { Lab } from '../../../workflows/support/lab.ts';
import { accessSimulator } from '../../../workflows/support/simulated-lab.ts';
import { imageLost } from '../../../workflows/support/undo-watch.ts';
import type { Workflow } from '../../../workflows/support/workflow.ts';
import { lateRegistration } from './late-registration.ts';
import { listNamesakes } from './model.ts';
import { execute } from './remedies.ts';
import type { Session } from './session.ts';
import { choose, type Action } from './targets.ts';
import { freePools } from './thin-pools.ts';
import { administratorToken } from './world.ts';

/** The campaign has its own policy, family and link. */
function needsNoSettings({ policy, families, hasLink, hasCloudImage }: Workflow): boolean {
  return !policy && !families && !hasLink && !hasCloudImage;
}

/** The names that the workflows give to their templates. No other action uses them. */
const ownNames = /\b(?:noble|ubuntu|web|firewall|trixie)\b/;

const planLineSchema = z.object({
  sourceName: z.string(),
  state: z.string(),
  reasonCode: z.string().nullable(),
});

/**
 * `replicate run` covers every template, so it rightly fails if another action has left one blocked. For a workflow, it
 * has succeeded if no step failed and only the templates of other actions are held up.
 */
async function runCommand(session: Session, command: string) {
  const outcome = await execute(session, command);
  if (command !== 'template-hub replicate run' || outcome.code !== exitCodes.failed) return outcome;
  const results = outcome.stderr.match(/(?<=^Run \d+ on \S+: )[^:\n]+/gm) ?? [];
  if (results.length === 0 || results.some((result) => result !== 'blocked')) return outcome;
  const { plans } = await session.hub.query(
    'mutation { result: replicate(input: { dryRun: true }) { plans { lines { sourceName state: status reasonCode } } } }',
    {},
    z.object({ plans: z.array(z.object({ lines: z.array(planLineSchema) })) }),
  );
  const heldUp = plans.flatMap(({ lines }) => lines).filter(isHeldUp);
  const isForeign = heldUp.length > 0 && !heldUp.some(({ sourceName }) => ownNames.test(sourceName));
  return isForeign ? { ...outcome, code: 0 } : outcome;
}

function openLab(session: Session): Lab {
  const { hub, simulator, clock, storage, model } = session;
  const token = administratorToken.replace('PVEAPIToken=', '');
  return {
    ...accessSimulator({ simulator, installation: hub, clock, token, storage }),
    nodes: ['pve1', 'pve2', 'pve3', 'pve4'],
    runCommand: (command) => runCommand(session, command),
    // The other actions take the lowest free VMIDs from 9000.
    firstVmid: 9500 + (model.serial % 40) * 10,
    isOwnGuest: ({ name }) => ownNames.test(name),
    isOwnProblem: ({ message }) => ownNames.test(message),
  };
}

/** A workflow expects every node to get its copies at once. Its guests are deleted afterwards. */
async function follow(session: Session, workflow: Workflow): Promise<void> {
  session.log?.(`  ${workflow.title}`);
  await freePools(session);
  await session.setPolicy({ isSelective: false, excludedNode: undefined, isScheduled: false });
  await session.run();
  const admin = new Administrator(openLab(session), { kind: 'qemu', replicaSuffix: '-replica' });
  try {
    await workflow.run(admin);
    await admin.undo.check();
  } catch (error) {
    const kind = error instanceof HubError && error.code === imageLost ? 'lost' : 'not_converged';
    session.oracle.report(kind, `${workflow.title}: ${await describeFailure(admin.lab, error)}`);
  }
  const own = session.guests.filter(({ name }) => ownNames.test(name));
  // Linked clones go before their templates.
  for (const { vmid } of own.toSorted((a, b) => Number(a.template) - Number(b.template)))
    await session.change('lab', { do: 'remove-guest', vmid, task: true });
  await session.scan();
}

export const runWorkflow = choose(
  () => [...rebuilding, ...cloning, ...housekeeping].filter(needsNoSettings),
  follow,
);

/** Follows a workflow under the default `sameName: merge`, which is wrong once people have given two builds one name. */
function chooseWhileMerging(workflows: readonly Workflow[]): Action {
  return choose(
    ({ model, storage }) =>
      model.builds.some((build) => listNamesakes(model, build).length > 0)
        ? []
        : workflows.filter(needsNoSettings).filter(({ hasZfs }) => !hasZfs || storage === 'local-zfs'),
    async (session, workflow) => {
      await session.setPolicy({ isMerging: true });
      await follow(session, workflow);
      await session.setPolicy({ isMerging: false });
    },
  );
}

export const runAccident = chooseWhileMerging(accidents);
export const shareName = chooseWhileMerging(sharedNames);
export const registerLate = chooseWhileMerging([lateRegistration]);
