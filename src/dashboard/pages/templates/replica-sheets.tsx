import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { describeExclusion } from '../../../domain/exclusion.ts';
import { CheckField } from '../../actions/fields.tsx';
import {
  ActionSheet,
  findNameToConfirm,
  type ActionRequest,
  type ConfirmationProps,
} from '../../actions/sheets.tsx';
import type { PreviewResult } from '../../actions/use-preview.ts';
import { formatGuest, formatReason, Lines, planFields, PlanLines } from '../../components/plan-lines.tsx';
import { Commands } from '../../components/snippet.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { combineOutcomes, hasFailed } from '../../live/outcome.ts';
import { pluralize } from '../../texts/format.ts';
import { wordPolicyWarning } from '../policy/policy-form.ts';

const replicateDocument = graphql(mutation('replicate', 'plans { digest ...Plan }'), [planFields]);

type Plans = NonNullable<ResultOf<typeof replicateDocument>['payload']['plans']>;

const hasCopies = ({ lines }: Plans[number]) => lines.some(({ method }) => method !== null);

interface ReplicateSheetProps {
  /**
   * The templates to replicate. An entry without a VMID selects every template that the cluster's policy
   * includes.
   */
  readonly templates: readonly { readonly clusterId: string | null; readonly vmid?: number }[];
  /** The node to replicate to. If omitted, the replication policy selects the nodes. */
  readonly node?: string;
  onClose(): void;
}

/** Renders a dialog that previews and starts replication of the given templates. */
export function ReplicateSheet({ templates, node, onClose }: ReplicateSheetProps) {
  const submit = async (
    { dryRun, idempotencyKey }: ActionRequest,
    confirmed?: Plans,
  ): Promise<PreviewResult<Plans>> => {
    // A cluster without work would get an empty run.
    const idle = new Set(confirmed?.flatMap((plan) => (hasCopies(plan) ? [] : plan.clusterId)));
    const requested = templates.filter(({ clusterId }) => !idle.has(clusterId ?? ''));
    const clusters = Map.groupBy(requested, ({ clusterId }) => clusterId);
    const results = await Promise.all(
      [...clusters].map(([clusterId, group]) => {
        const vmids = group.flatMap(({ vmid }) => vmid ?? []);
        const selection =
          node === undefined
            ? { vmids: vmids.length === group.length ? vmids : null }
            : { placements: vmids.map((vmid) => ({ vmid, node })) };
        const key = `${idempotencyKey} ${clusterId}`;
        const input = { clusterId, ...selection, retry: true, dryRun, idempotencyKey: dryRun ? null : key };
        const expectedDigest = confirmed?.find((plan) => plan.clusterId === clusterId)?.digest;
        return mutate(replicateDocument, { ...input, expectedDigest });
      }),
    );
    const outcome = combineOutcomes(...results);
    const warnings = outcome.warnings?.map(wordPolicyWarning);
    return { ...outcome, warnings, plan: results.flatMap(({ plans }) => plans ?? []) };
  };
  return (
    <ActionSheet
      title="Replicate"
      start="Start replication"
      success="Replication started."
      submit={submit}
      hasWork={(plans) => plans.some(hasCopies)}
      describe={(plans) => plans.map((plan) => <PlanLines key={plan.clusterId} plan={plan} />)}
      onClose={onClose}
    />
  );
}

const removeDocument = graphql(
  mutation(
    'removeReplicas',
    'remove { vmid name node } keep { vmid name node reason } remaining { guests { vmid name node } reason commands } caution excludedNames digest',
  ),
);

interface RemoveSheetProps {
  readonly clusterId: string;
  readonly selection: { vmids: number[] } | { sourceVmids: number[] } | { excluded: true } | { all: true };
  onClose(): void;
}

type RemovalPreview = ResultOf<typeof removeDocument>['payload'];

/** Returns the `submit` function of a dialog that removes exactly the replicas of its preview. */
function createRemoval({ clusterId, selection }: Omit<RemoveSheetProps, 'onClose'>, excludeSources: boolean) {
  return async (
    { dryRun, idempotencyKey, confirm, expectedDigest }: ActionRequest,
    confirmed?: RemovalPreview,
  ): Promise<PreviewResult<RemovalPreview>> => {
    const input = {
      clusterId,
      ...selection,
      previewedVmids: confirmed?.remove.map(({ vmid }) => vmid),
      excludeSources,
      dryRun,
      confirm,
      expectedDigest,
      idempotencyKey,
    };
    const payload = await mutate(removeDocument, input);
    // The dialog shows the caution above the other warnings.
    const warnings = payload.warnings?.filter((warning) => warning !== payload.caution);
    return { ...payload, warnings, plan: hasFailed(payload) ? null : payload };
  };
}

function hasRemovals({ remove }: RemovalPreview): boolean {
  return remove.length > 0;
}

function describeRemoval({ remove, keep, remaining }: RemovalPreview) {
  return (
    <>
      <p>
        {remove.length > 0
          ? `${pluralize(remove.length, 'replica')} would be removed:`
          : 'There are no replicas that can be removed.'}
      </p>
      <Lines items={remove.map(formatGuest)} />
      {keep.length > 0 && <p>{pluralize(keep.length, 'replica')} would be kept:</p>}
      <Lines items={keep.map(({ name, node, reason }) => formatReason(name, node, reason))} />
      {remaining.map(({ guests, reason, commands }) => (
        <section key={guests.map(formatGuest).join()} class="plan">
          <h3>{pluralize(guests.length, 'guest stays', 'guests stay')}</h3>
          <Lines items={guests.map(formatGuest)} />
          <p>{reason}</p>
          <Commands commands={commands} label="next step" />
        </section>
      ))}
    </>
  );
}

interface RemovalSheetProps extends RemoveSheetProps, ConfirmationProps {
  readonly excludeSources?: boolean;
  /** Whether the exclusion is the purpose of the dialog, so that it needs no replica to remove. */
  readonly stopsCopying?: boolean;
  readonly children: ComponentChildren;
}

/** Previews and confirms every removal of replicas, with the server's caution if it deletes last copies. */
export function RemovalSheet(props: RemovalSheetProps) {
  const { clusterId, selection, stopsCopying = false, excludeSources = stopsCopying, ...sheet } = props;
  const word = ({ caution, excludedNames }: RemovalPreview) => ({
    ...(caution !== null && { warning: caution }),
    ...(excludeSources && excludedNames.length > 0 && wordExclusion(excludedNames.join(', '), stopsCopying)),
  });
  return (
    <ActionSheet
      {...sheet}
      inputs={[excludeSources]}
      submit={createRemoval({ clusterId, selection }, excludeSources)}
      word={word}
      hasWork={(preview) => (stopsCopying ? preview.excludedNames.length > 0 : hasRemovals(preview))}
      nameToConfirm={({ remove }) => findNameToConfirm(remove.length, clusterId)}
      describe={(preview) => (
        <>
          {excludeSources && <p>{describeExclusion(preview.excludedNames)}</p>}
          {describeRemoval(preview)}
        </>
      )}
    />
  );
}

function wordExclusion(names: string, stopsCopying: boolean) {
  return stopsCopying
    ? { title: `Stop copying ${names}`, success: `${names} is no longer copied.` }
    : { start: 'Remove and exclude' };
}

interface StopCopyingSheetProps {
  readonly clusterId: string;
  readonly vmid: number;
  onClose(): void;
}

/** Renders a dialog that excludes an original's name from replication, and removes its replicas if it has any. */
export function StopCopyingSheet({ vmid, ...sheet }: StopCopyingSheetProps) {
  return (
    <RemovalSheet
      {...sheet}
      selection={{ sourceVmids: [vmid] }}
      title="Stop copying"
      start="Stop copying"
      isDestructive
      stopsCopying
    >
      <p>
        The original stays, and its replicas are deleted with their disks. You can resume copying on this
        page.
      </p>
    </RemovalSheet>
  );
}

/** Renders a dialog that previews and starts removal of the given replicas. */
export function RemoveSheet(props: RemoveSheetProps) {
  const [excludeSources, setExclude] = useState(false);
  return (
    <RemovalSheet
      {...props}
      title="Remove replicas"
      start="Remove replicas"
      warning="Removed replicas are deleted with their disks."
      success="Removal started."
      excludeSources={excludeSources}
    >
      {!('excluded' in props.selection) && (
        <CheckField
          name="excludeSources"
          label="Exclude these templates from replication to all nodes"
          hint="Otherwise, they are copied again wherever the policy requires it, as long as they have an intact original."
          value={excludeSources}
          change={setExclude}
        />
      )}
    </RemovalSheet>
  );
}
