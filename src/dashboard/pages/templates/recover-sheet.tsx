import { useLocation } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { describeDeletedImages, describeRecovery } from '../../../domain/recovery.ts';
import { CheckField, TextField } from '../../actions/fields.tsx';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation } from '../../live/graphql.ts';
import { fail } from '../../live/outcome.ts';
import {
  formatCopy,
  formatMoment,
  ImageTag,
  isRecoverable,
  UnrecoverableReasons,
  useKeptImages,
  type KeptImage,
} from './image-parts.tsx';

const recoverDocument = graphql(
  mutation(
    'recoverTemplate',
    'plan { source { vmid node } name vmid node pool tags storages } digest run { databaseId }',
  ),
);

/** The values with which the dialog opens. Without `from`, the first recoverable image is selected. */
interface Suggestion {
  readonly name: string;
  readonly from?: number | null;
  readonly vmid?: number | null;
  readonly node?: string | null;
}

interface RecoverSheetProps {
  readonly clusterId: string;
  readonly suggestion: Suggestion;
  onClose(): void;
}

/** Previews and starts a recovery from one of a name's images, and then opens the page of the new original. */
export function RecoverSheet(props: RecoverSheetProps) {
  const kept = useKeptImages({ clusterId: props.clusterId, name: props.suggestion.name });
  if (!kept.data && !kept.error) return null;
  return <QueryResult result={kept}>{(images) => <RecoverForm {...props} images={images} />}</QueryResult>;
}

function RecoverForm({
  clusterId,
  suggestion,
  images,
  onClose,
}: RecoverSheetProps & { images: readonly KeptImage[] }) {
  const { name } = suggestion;
  const { route } = useLocation();
  const [from, setFrom] = useState(suggestion.from ?? images.find(isRecoverable)?.copy.vmid);
  const [vmid, setVmid] = useState(String(suggestion.vmid ?? ''));
  const [node, setNode] = useState(suggestion.node ?? '');
  // As in the API, null is the former pool, and an empty string is no pool.
  const [pool, setPool] = useState<string | null>(null);
  const submit = async ({ dryRun, expectedDigest }: ActionRequest) => {
    if (!/^\d{0,9}$/.test(vmid)) return { ...fail('must be a whole number', 'vmid'), plan: null };
    const place = {
      vmid: vmid ? Number(vmid) : null,
      node: node || null,
      pool,
    };
    const payload = await mutate(recoverDocument, {
      clusterId,
      name,
      from,
      ...place,
      dryRun,
      expectedDigest,
    });
    const { plan, run } = payload;
    if (plan && run)
      route(`/templates/${encodeURIComponent(clusterId)}/${plan.vmid}?recovery=${run.databaseId}`);
    return payload;
  };
  return (
    <ActionSheet
      title={`Recover ${name}`}
      start="Recover"
      success={`Recovering ${name}.`}
      inputs={[from, vmid, node, pool]}
      submit={submit}
      onClose={onClose}
      describe={(plan) => <p>{describeRecovery(plan.source, plan)}</p>}
    >
      <ImageChoice images={images} value={from} change={setFrom} />
      <p>Leave these empty to put the original where it was.</p>
      <div class="recovery-place">
        <TextField name="vmid" label="VMID" inputMode="numeric" value={vmid} change={setVmid} />
        <TextField name="node" label="Node" value={node} change={setNode} />
        <TextField name="pool" label="Pool" value={pool ?? ''} change={(text) => setPool(text || null)} />
      </div>
      <CheckField
        name="noPool"
        label="No pool"
        value={pool === ''}
        change={(isChecked) => setPool(isChecked ? '' : null)}
      />
    </ActionSheet>
  );
}

interface ImageChoiceProps {
  readonly images: readonly KeptImage[];
  /** The VMID of the selected image's copy. */
  readonly value: number | undefined;
  change(vmid: number): void;
}

function ImageChoice({ images, value, change }: ImageChoiceProps) {
  const caution = describeDeletedImages(images);
  return (
    <div class="image-choice" role="radiogroup" aria-label="Image">
      {caution && <p>{caution}</p>}
      {images.map((image) => (
        <label key={image.copy.vmid}>
          <input
            type="radio"
            name="from"
            disabled={!isRecoverable(image)}
            checked={image.copy.vmid === value}
            onChange={() => change(image.copy.vmid)}
          />
          <span>
            {image.since === null ? 'Used' : `Used ${formatMoment(image.since)}`}
            {image.until !== null && ` to ${formatMoment(image.until)}`}
            <br />
            <small>Copy {formatCopy(image)}</small> <ImageTag image={image} />
          </span>
        </label>
      ))}
      <UnrecoverableReasons images={images} />
    </div>
  );
}
