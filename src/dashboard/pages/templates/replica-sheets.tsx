import { userErrorFields } from '../../actions/action.tsx';
import { ActionSheet, type ActionRequest, type ActionResult } from '../../actions/sheets.tsx';
import { Lines, planFields, PlanLines } from '../../components/plan-lines.tsx';
import { send } from '../../live/client.ts';
import type { TemplateRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { planTexts } from '../../texts/plan.ts';
import { removeTexts, replicateTexts as texts } from '../../texts/templates.ts';

const replicateDocument = graphql(
  `
    mutation Replicate($input: ReplicateInput!) {
      replicate(input: $input) {
        run {
          databaseId
        }
        plans {
          ...Plan
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [planFields, userErrorFields],
);

type Plans = NonNullable<ResultOf<typeof replicateDocument>['replicate']['plans']>;

interface ReplicateSheetProps {
  readonly templates: readonly Pick<TemplateRow, 'vmid' | 'clusterId'>[];
  /** Only to this node; to all that want them when absent. */
  readonly node?: string;
  onClose(): void;
}

/** Has templates copied to where they are missing, after telling what that means. */
export function ReplicateSheet({ templates, node, onClose }: ReplicateSheetProps) {
  const ask = async ({ dryRun, idempotencyKey }: ActionRequest): Promise<ActionResult<Plans>> => {
    const clusters = Map.groupBy(templates, ({ clusterId }) => clusterId);
    const answers = await Promise.all(
      [...clusters].map(([clusterId, own]) => {
        const vmids = own.map(({ vmid }) => vmid);
        const what = node === undefined ? { vmids } : { places: vmids.map((vmid) => ({ vmid, node })) };
        const key = `${idempotencyKey} ${clusterId}`;
        const input = { clusterId, ...what, retry: true, dryRun, idempotencyKey: dryRun ? null : key };
        return send(replicateDocument, { input });
      }),
    );
    return {
      plan: answers.flatMap(({ replicate }) => replicate.plans ?? []),
      userErrors: answers.flatMap(({ replicate }) => replicate.userErrors),
      runNumber: answers.find(({ replicate }) => replicate.run)?.replicate.run?.databaseId,
    };
  };
  return (
    <ActionSheet
      title={texts.title}
      submit={ask}
      hasWork={(plans) => plans.some(({ lines }) => lines.some(({ way }) => way !== null))}
      describe={(plans) => plans.map((plan) => <PlanLines key={plan.clusterId} plan={plan} />)}
      onClose={onClose}
    />
  );
}

const removeDocument = graphql(
  `
    mutation RemoveReplicas($input: RemoveReplicasInput!) {
      removeReplicas(input: $input) {
        run {
          databaseId
        }
        remove {
          vmid
          name
          node
        }
        keep {
          vmid
          name
          node
          reason
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

type Removal = ResultOf<typeof removeDocument>['removeReplicas'];

/** Replicas that go without their cluster's name being typed. */
const confirmationThreshold = 5;

interface RemoveSheetProps {
  readonly clusterId: string;
  readonly vmids: readonly number[];
  onClose(): void;
}

/** Removes replicas, after telling which go and which stay. */
export function RemoveSheet({ clusterId, vmids, onClose }: RemoveSheetProps) {
  const ask = async ({ dryRun, idempotencyKey, confirm }: ActionRequest): Promise<ActionResult<Removal>> => {
    const input = {
      clusterId,
      vmids: [...vmids],
      dryRun,
      confirm,
      idempotencyKey: dryRun ? null : idempotencyKey,
    };
    const { removeReplicas } = await send(removeDocument, { input });
    const { userErrors, run } = removeReplicas;
    return { plan: removeReplicas, userErrors, runNumber: run?.databaseId };
  };
  return (
    <ActionSheet
      title={removeTexts.title}
      start={removeTexts.start}
      isDestructive
      submit={ask}
      hasWork={({ remove }) => remove.length > 0}
      nameToConfirm={({ remove }) => (remove.length > confirmationThreshold ? clusterId : undefined)}
      describe={({ remove, keep }) => (
        <>
          {remove.length > 0 && <p>{planTexts.removes(remove.length)}</p>}
          <Lines items={remove.map(({ name, node, vmid }) => planTexts.replica(name, node, vmid))} />
          {keep.length > 0 && <p>{planTexts.keeps(keep.length)}</p>}
          <Lines items={keep.map(({ name, node, reason }) => planTexts.place(name, node, reason))} />
        </>
      )}
      onClose={onClose}
    />
  );
}
