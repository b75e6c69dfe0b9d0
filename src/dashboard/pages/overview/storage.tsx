import { Legend } from '../../components/legend.tsx';
import { Card } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { useQuery } from '../../live/queries.ts';
import { formatBytes } from '../../texts/format.ts';
import { listFillingStorages, storageDocument } from './usage.ts';

const legend = [{ label: 'Reserve', sample: 'reserve' }];

/** Shows a bar for each storage that is filling, or nothing. A bar turns red when it reaches the reserve. */
export function StorageCard() {
  const result = useQuery(storageDocument, {}, { kinds: ['clusters', 'changes'] });
  const clusters = result.data?.clusters ?? [];
  const bars = clusters.flatMap(({ name, storages }) =>
    listFillingStorages(storages).map((bar) =>
      clusters.length > 1 ? { ...bar, label: `${name} · ${bar.label}` } : bar,
    ),
  );
  if (bars.length === 0 && !result.error) return null;
  return (
    <Card title="Storage filling up" actions={<Legend items={legend} />}>
      <QueryResult result={result}>
        {() => bars.map((bar) => <StorageBar key={bar.label} {...bar} />)}
      </QueryResult>
    </Card>
  );
}

function StorageBar({
  label,
  total,
  free,
  reserve,
  templates = 0,
}: ReturnType<typeof listFillingStorages>[number]) {
  const toStyle = (bytes: number) => ({ inlineSize: `${(bytes / total) * 100}%` });
  return (
    <div class="storage">
      <span>{label}</span>
      <small>
        {templates > 0 && `Templates and replicas ${formatBytes(templates)} · `}
        {formatBytes(free)} free of {formatBytes(total)}
      </small>
      <div class="usage-bar" role="img" aria-label={`Reserve ${formatBytes(reserve)}`}>
        <i class={free <= reserve ? 'bad' : 'used'} style={toStyle(total - free)} />
        <i class="reserve" style={toStyle(reserve)} />
      </div>
    </div>
  );
}
