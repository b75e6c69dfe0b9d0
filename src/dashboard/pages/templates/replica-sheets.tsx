import { useState } from 'preact/hooks';
import { CheckField } from '../../actions/fields.tsx';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import type { PreviewResult } from '../../actions/use-preview.ts';
import { formatGuest, formatReason, Lines, planFields, PlanLines } from '../../components/plan-lines.tsx';
import { Commands } from '../../components/snippet.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { combineOutcomes, hasFailed } from '../../live/outcome.ts';
import { pluralize } from '../../texts/format.ts';
import { wordPolicyWarning } from '../policy/policy-form.ts';
import { TemplateSheet } from './template-sheet.tsx';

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

const discardEditsDocument = graphql(mutation('discardTemplateEdits', '__typename'));

/** Renders a dialog that discards the edits to a modified copy. */
export function DiscardEditsSheet({
  name,
  onClose,
  ...input
}: {
  name: string;
  clusterId: string | null;
  vmid: number;
  onClose: () => void;
}) {
  return (
    <TemplateSheet
      title={`Discard the edits to ${name} (${input.vmid})`}
      start="Discard edits"
      isDestructive
      success="The edits are being discarded."
      template={{ clusterId: input.clusterId ?? '', vmid: input.vmid }}
      action={(expectedDigest) => mutate(discardEditsDocument, { ...input, expectedDigest })}
      onClose={onClose}
    >
      <p>
        The edits to this copy will be lost. Its settings are reset to those of the original or, if that is
        not possible, it is replaced with a new copy.
      </p>
    </TemplateSheet>
  );
}

const removeDocument = graphql(
  mutation(
    'removeReplicas',
    'remove { vmid name node } keep { vmid name node reason } remaining { guests { vmid name node } reason commands } digest',
  ),
);

/** Maximum number of replicas that a user can remove without typing the cluster ID to confirm. */
const confirmationThreshold = 5;

interface RemoveSheetProps {
  readonly clusterId: string;
  readonly selection: { vmids: number[] } | { sourceVmids: number[] } | { excluded: true } | { all: true };
  onClose(): void;
}

type RemovalPreview = ResultOf<typeof removeDocument>['payload'];

const policyNotice = 'This saves a replication policy, which overrides the policy in the clusters file.';

/** Returns the `submit` function of a dialog that removes exactly the replicas of its preview. */
export function createRemoval(
  { clusterId, selection }: Omit<RemoveSheetProps, 'onClose'>,
  excludeSources: boolean,
) {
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
    return { ...payload, plan: hasFailed(payload) ? null : payload };
  };
}

function findNameToConfirm({ remove }: RemovalPreview, clusterId: string): string | undefined {
  return remove.length > confirmationThreshold ? clusterId : undefined;
}

export function hasRemovals({ remove }: RemovalPreview): boolean {
  return remove.length > 0;
}

export function describeRemoval({ remove, keep, remaining }: RemovalPreview) {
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

interface StopCopyingSheetProps {
  readonly clusterId: string;
  readonly vmid: number;
  readonly name: string;
  onClose(): void;
}

/** Renders a dialog that excludes an original's name from replication, and removes its replicas if it has any. */
export function StopCopyingSheet({ clusterId, vmid, name, onClose }: StopCopyingSheetProps) {
  return (
    <ActionSheet
      title={`Stop copying ${name}`}
      start="Stop copying"
      isDestructive
      success={`${name} is no longer copied.`}
      submit={createRemoval({ clusterId, selection: { sourceVmids: [vmid] } }, true)}
      nameToConfirm={(preview) => findNameToConfirm(preview, clusterId)}
      describe={describeRemoval}
      onClose={onClose}
    >
      <p>
        The original stays, and its replicas are deleted with their disks. No template with this name is
        copied to other nodes, even after a rebuild.
      </p>
      <p>{policyNotice} You can resume copying on this page.</p>
    </ActionSheet>
  );
}

/** Renders a dialog that previews and starts removal of the given replicas. */
export function RemoveSheet({ clusterId, selection, onClose }: RemoveSheetProps) {
  const [excludeSources, setExclude] = useState(false);
  return (
    <ActionSheet
      title="Remove replicas"
      start={excludeSources ? 'Remove and exclude' : 'Remove replicas'}
      warning="Removed replicas are deleted with their disks. The original templates are kept."
      success="Removal started."
      inputs={[excludeSources]}
      submit={createRemoval({ clusterId, selection }, excludeSources)}
      hasWork={hasRemovals}
      nameToConfirm={(preview) => findNameToConfirm(preview, clusterId)}
      describe={describeRemoval}
      onClose={onClose}
    >
      {!('excluded' in selection) && (
        <CheckField
          name="excludeSources"
          label="Exclude these templates from replication to all nodes"
          hint={
            excludeSources
              ? `They are excluded by name, so their rebuilds are too. ${policyNotice}`
              : 'Replicas whose original is deleted or damaged cannot be made again. Others come back if the policy requires them, unless you exclude their templates.'
          }
          value={excludeSources}
          change={setExclude}
        />
      )}
    </ActionSheet>
  );
}
