import { useState } from 'preact/hooks';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { Card } from '../../components/page.tsx';
import { canActAs } from '../../live/session.ts';
import { formatBytes } from '../../texts/format.ts';
import {
  formatCopy,
  formatMoment,
  ImageTag,
  isRecoverable,
  UnrecoverableReasons,
  type KeptImage,
} from './image-parts.tsx';
import { RecoverSheet } from './recover-sheet.tsx';

const columns: readonly Column<KeptImage>[] = [
  {
    name: 'Copy',
    render: (image) => (
      <>
        {formatCopy(image)} <ImageTag image={image} />
      </>
    ),
  },
  { name: 'In use since', isNumeric: true, render: ({ since }) => formatMoment(since) || 'Unknown' },
  { name: 'Until', isNumeric: true, render: ({ until }) => formatMoment(until) },
  { name: 'Size', isNumeric: true, render: ({ copy }) => formatBytes(copy.diskBytes ?? 0) },
  { name: 'Kept until', isNumeric: true, render: ({ keptUntil }) => formatMoment(keptUntil) },
];

/** Lists the images that are kept for a template, if there are any. */
export function KeptImages({ clusterId, images }: { clusterId: string; images: readonly KeptImage[] }) {
  const [chosen, choose] = useState<KeptImage>();
  if (images.length === 0) return null;
  const actions: Column<KeptImage> = {
    name: 'Actions',
    isActions: true,
    render: (image) =>
      isRecoverable(image) && (
        <button type="button" aria-label={`Recover from ${image.copy.vmid}`} onClick={() => choose(image)}>
          Recover
        </button>
      ),
  };
  return (
    <Card title="Previous images">
      <UnrecoverableReasons images={images} />
      <DataTable
        label="Previous images"
        rows={images}
        columns={canActAs('ADMIN') ? [...columns, actions] : columns}
        getKey={({ copy }) => copy.vmid}
      />
      {chosen && (
        <RecoverSheet
          clusterId={clusterId}
          suggestion={{ name: chosen.name, from: chosen.copy.vmid }}
          onClose={() => choose(undefined)}
        />
      )}
    </Card>
  );
}
