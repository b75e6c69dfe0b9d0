import { useState } from 'preact/hooks';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { formatBytes } from '../../components/format.ts';
import { Lines } from '../../components/plan-lines.tsx';
import { send } from '../../live/client.ts';
import { classPlanTexts, classTexts as texts } from '../../texts/classes.ts';
import { planTexts } from '../../texts/plan.ts';
import {
  addDocument,
  deleteDocument,
  deployDocument,
  resetDocument,
  type ClassPlan,
  type ClassView,
} from './documents.ts';

export type ClassAction =
  | { readonly kind: 'deploy' }
  | { readonly kind: 'add'; readonly count: number }
  | { readonly kind: 'reset'; readonly numbers: readonly number[]; readonly refreshBase: boolean }
  | { readonly kind: 'delete' };

interface ClassSheetProps {
  readonly classView: Pick<ClassView, 'databaseId' | 'name'>;
  readonly action: ClassAction;
  onClose(): void;
}

/** Maximum number of guests that a user can remove without typing the class name to confirm. */
const confirmationThreshold = 5;

const titles = {
  deploy: texts.deployTitle,
  add: texts.add,
  reset: texts.resetTitle,
  delete: texts.delete,
};

/** Renders the dialog for deploying or deleting a class, or for adding or resetting student VMs. */
export function ClassSheet({ classView, action, onClose }: ClassSheetProps) {
  const [allowFullClones, setAllow] = useState<true>();
  const isDeletion = action.kind === 'delete';
  const submit = async ({ dryRun, idempotencyKey, confirm }: ActionRequest) => {
    const baseInput = {
      classId: classView.databaseId,
      dryRun,
      idempotencyKey: dryRun ? null : idempotencyKey,
    };
    const { plan, run, userErrors } = await request(action, { ...baseInput, confirm, allowFullClones });
    return { plan, userErrors, runNumber: run?.databaseId };
  };
  return (
    <ActionSheet
      key={String(allowFullClones)}
      title={titles[action.kind]}
      start={isDeletion ? texts.delete : undefined}
      isDestructive={isDeletion || action.kind === 'reset'}
      submit={submit}
      hasWork={(plan) =>
        plan !== null && (isDeletion || plan.create.length + plan.remove.length + plan.rollBack.length > 0)
      }
      nameToConfirm={(plan) =>
        isDeletion || (plan && plan.remove.length > confirmationThreshold) ? classView.name : undefined
      }
      describe={(plan) =>
        plan ? (
          <ClassPlanLines plan={plan} />
        ) : (
          action.kind === 'deploy' && (
            <button type="button" onClick={() => setAllow(true)}>
              {texts.fullClones}
            </button>
          )
        )
      }
      onClose={onClose}
    />
  );
}

interface ClassRequest {
  readonly classId: number;
  readonly dryRun: boolean;
  readonly idempotencyKey: string | null;
  readonly confirm?: string;
  readonly allowFullClones?: boolean;
}

async function request(action: ClassAction, { confirm, allowFullClones, ...baseInput }: ClassRequest) {
  if (action.kind === 'deploy') {
    return (await send(deployDocument, { input: { ...baseInput, allowFullClones } })).result;
  }
  if (action.kind === 'add') {
    return (await send(addDocument, { input: { ...baseInput, count: action.count } })).result;
  }
  if (action.kind === 'delete')
    return (await send(deleteDocument, { input: { ...baseInput, confirm } })).result;
  const { numbers, refreshBase } = action;
  const input = { ...baseInput, confirm, numbers: [...numbers], refreshBase };
  return (await send(resetDocument, { input })).result;
}

/** Lists the guests that a class operation would create, remove or keep. */
export function ClassPlanLines({ plan }: { plan: ClassPlan }) {
  const { create, remove, keep, rollBack, warnings } = plan;
  const bytes = create.reduce((sum, guest) => sum + Number(guest.bytes), 0);
  const formatGuest = ({ name, node, vmid }: (typeof remove)[number]) => planTexts.replica(name, node, vmid);
  return (
    <>
      {create.length + remove.length + rollBack.length === 0 && <p>{classPlanTexts.noChanges}</p>}
      {create.length > 0 && <p>{classPlanTexts.create(create.length, formatBytes(bytes))}</p>}
      <Lines items={create.map(({ role, name, node }) => classPlanTexts.creation(role, name, node))} />
      {remove.length > 0 && <p>{classPlanTexts.remove(remove.length)}</p>}
      <Lines items={remove.map(formatGuest)} />
      {keep.length > 0 && <p>{classPlanTexts.keep(keep.length)}</p>}
      <Lines
        items={keep.map(({ name, vmid, message }) => classPlanTexts.kept(name ?? String(vmid), message))}
      />
      {rollBack.length > 0 && <p>{classPlanTexts.rollBack(rollBack.length)}</p>}
      <Lines items={rollBack.map(formatGuest)} />
      {warnings.map((warning) => (
        <p key={warning} class="notice warn">
          {warning}
        </p>
      ))}
    </>
  );
}
