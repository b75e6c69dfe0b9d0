import { useState } from 'preact/hooks';
import { ActionSheet, type ActionRequest, type ActionResult } from '../../actions/sheets.tsx';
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

/** What is to be done with a class. */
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

/** Machines that go without the name of their class being typed; the server wants it for more. */
const confirmationThreshold = 5;

const titles = {
  deploy: texts.deployTitle,
  add: texts.add,
  reset: texts.resetTitle,
  delete: texts.delete,
};

/** Makes, renews or removes machines of a class, after telling which. */
export function ClassSheet({ classView, action, onClose }: ClassSheetProps) {
  const [allowFullClones, setAllow] = useState<true>();
  const isDeletion = action.kind === 'delete';
  const ask = async ({
    dryRun,
    idempotencyKey,
    confirm,
  }: ActionRequest): Promise<ActionResult<ClassPlan | null>> => {
    const order = { classId: classView.databaseId, dryRun, idempotencyKey: dryRun ? null : idempotencyKey };
    const { plan, run, userErrors } = await request(action, { ...order, confirm, allowFullClones });
    return { plan, userErrors, runNumber: run?.databaseId };
  };
  return (
    <ActionSheet
      key={String(allowFullClones)}
      title={titles[action.kind]}
      start={isDeletion ? texts.delete : undefined}
      isDestructive={isDeletion || action.kind === 'reset'}
      submit={ask}
      hasWork={(plan) =>
        plan !== null && (isDeletion || plan.make.length + plan.remove.length + plan.takeBack.length > 0)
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

async function request(action: ClassAction, { confirm, allowFullClones, ...order }: ClassRequest) {
  if (action.kind === 'deploy') {
    return (await send(deployDocument, { input: { ...order, allowFullClones } })).answer;
  }
  if (action.kind === 'add') {
    return (await send(addDocument, { input: { ...order, count: action.count } })).answer;
  }
  if (action.kind === 'delete') return (await send(deleteDocument, { input: { ...order, confirm } })).answer;
  const { numbers, refreshBase } = action;
  const input = { ...order, confirm, numbers: [...numbers], refreshBase };
  return (await send(resetDocument, { input })).answer;
}

/** What would be made for a class, what would go, and what would stay and why. */
export function ClassPlanLines({ plan }: { plan: ClassPlan }) {
  const { make, remove, keep, takeBack, warnings } = plan;
  const bytes = make.reduce((sum, guest) => sum + Number(guest.bytes), 0);
  const tell = ({ name, node, vmid }: (typeof remove)[number]) => planTexts.replica(name, node, vmid);
  return (
    <>
      {make.length + remove.length + takeBack.length === 0 && <p>{classPlanTexts.nothing}</p>}
      {make.length > 0 && <p>{classPlanTexts.make(make.length, formatBytes(bytes))}</p>}
      <Lines items={make.map(({ role, name, node }) => classPlanTexts.made(role, name, node))} />
      {remove.length > 0 && <p>{classPlanTexts.remove(remove.length)}</p>}
      <Lines items={remove.map(tell)} />
      {keep.length > 0 && <p>{classPlanTexts.keep(keep.length)}</p>}
      <Lines
        items={keep.map(({ name, vmid, message }) => classPlanTexts.kept(name ?? String(vmid), message))}
      />
      {takeBack.length > 0 && <p>{classPlanTexts.takeBack(takeBack.length)}</p>}
      <Lines items={takeBack.map(tell)} />
      {warnings.map((warning) => (
        <p key={warning} class="notice warn">
          {warning}
        </p>
      ))}
    </>
  );
}
