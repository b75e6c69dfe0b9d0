import { useState } from 'preact/hooks';
import { describeDeletedImages, describeRecovery } from '../../../domain/recovery.ts';
import { TextField } from '../../actions/fields.tsx';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { Card } from '../../components/page.tsx';
import { mutate, send } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { formatBytes } from '../../texts/format.ts';

const keptImagesDocument = graphql(`
  query KeptImages($clusterId: String!, $vmid: Int!) {
    keptImages(clusterId: $clusterId, vmid: $vmid) {
      name
      since
      until
      keptUntil
      copy {
        vmid
        node
        pool
        diskBytes
      }
    }
  }
`);

type KeptImage = ResultOf<typeof keptImagesDocument>['keptImages'][number];

/** Loads the images that are kept for a template. Call it once the template is found: an unknown cluster is an error. */
export function useKeptImages(clusterId: string, vmid: number) {
  const fetch = async () => (await send(keptImagesDocument, { clusterId, vmid })).keptImages;
  const { state, refetch } = useLiveQuery({ kinds: ['templates', 'changes', 'runs'], fetch }, [
    clusterId,
    vmid,
  ]);
  return { ...state.value, refetch };
}

const recoverDocument = graphql(
  mutation(
    'recoverTemplate',
    'plan { source { vmid node } name vmid node pool tags storages warnings } run { databaseId }',
  ),
);

const columns: readonly Column<KeptImage>[] = [
  {
    name: 'Copy',
    render: ({ copy: { vmid, node, pool } }) => `${vmid} on ${node}${pool ? `, pool ${pool}` : ''}`,
  },
  { name: 'In use since', render: ({ since }) => formatMoment(since) || 'Unknown' },
  {
    name: 'Until',
    render: ({ until, keptUntil }) => `${keptUntil ? 'Replaced' : 'Deleted'} ${formatMoment(until)}`,
  },
  { name: 'Size', isNumeric: true, render: ({ copy }) => formatBytes(copy.diskBytes ?? 0) },
  { name: 'Kept until', isNumeric: true, render: ({ keptUntil }) => formatMoment(keptUntil) },
];

const momentFormat = new Intl.DateTimeFormat(undefined, {
  month: 'short',
  day: 'numeric',
  hour: 'numeric',
  minute: 'numeric',
});

function formatMoment(time: string | null): string {
  return time === null ? '' : momentFormat.format(Date.parse(time));
}

/** Lists the images from which a template can be recovered, if there are any. */
export function KeptImages({ clusterId, images }: { clusterId: string; images: readonly KeptImage[] }) {
  const [chosen, choose] = useState<KeptImage>();
  if (images.length === 0) return null;
  const actions: Column<KeptImage> = {
    name: 'Actions',
    isActions: true,
    render: (image) => (
      <button type="button" aria-label={`Recover from ${image.copy.vmid}`} onClick={() => choose(image)}>
        Recover
      </button>
    ),
  };
  const caution = describeDeletedImages(images);
  return (
    <Card title="Previous images">
      {caution && <p class="notice warn">{caution}</p>}
      <DataTable
        label="Previous images"
        rows={images}
        columns={canActAs('ADMIN') ? [...columns, actions] : columns}
        getKey={({ copy }) => copy.vmid}
      />
      {chosen && <RecoverSheet clusterId={clusterId} image={chosen} onClose={() => choose(undefined)} />}
    </Card>
  );
}

interface RecoverSheetProps {
  readonly clusterId: string;
  readonly image: KeptImage;
  onClose(): void;
}

function RecoverSheet({ clusterId, image: { name, copy }, onClose }: RecoverSheetProps) {
  const [vmid, setVmid] = useState('');
  const [node, setNode] = useState('');
  const [pool, setPool] = useState('');
  const [checks, setChecks] = useState(0);
  const submit = async ({ dryRun }: ActionRequest) => {
    if (!/^\d{0,9}$/.test(vmid))
      return {
        plan: null,
        userErrors: [{ message: 'A VMID is a number of up to nine digits.', field: null }],
      };
    const place = {
      vmid: vmid ? Number(vmid) : null,
      node: node || null,
      pool: pool === "''" ? '' : pool || null,
    };
    const input = { clusterId, name, from: copy.vmid, ...place, dryRun };
    const { plan, run, userErrors } = await mutate(recoverDocument, input);
    return { plan, userErrors, runNumber: run?.databaseId };
  };
  return (
    <ActionSheet
      title={`Recover ${name} from ${copy.vmid}`}
      start="Recover"
      success={`Recovering ${name}.`}
      inputs={[vmid, node, pool, checks]}
      submit={submit}
      onClose={onClose}
      describe={(plan) =>
        plan ? (
          <>
            <p>{describeRecovery(plan.source, plan)}</p>
            {plan.warnings.map((warning) => (
              <p key={warning} class="notice warn">
                {warning}
              </p>
            ))}
          </>
        ) : (
          <button type="button" onClick={() => setChecks(checks + 1)}>
            Check again
          </button>
        )
      }
    >
      <p>Leave these empty to put the original where it was.</p>
      <TextField name="vmid" label="VMID" inputMode="numeric" value={vmid} change={setVmid} />
      <TextField name="node" label="Node" value={node} change={setNode} />
      <TextField name="pool" label="Pool" hint="Enter '' for none." value={pool} change={setPool} />
    </ActionSheet>
  );
}
