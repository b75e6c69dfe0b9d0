import { Legend } from '../../components/legend.tsx';
import { Card } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { useQuery } from '../../live/queries.ts';
import { formatBytes } from '../../texts/format.ts';
import { listDiskStorages, storageDocument } from './usage.ts';

const shareLegend = { label: 'Templates', sample: 'busy' };
const legend = [
  { label: 'Used', sample: 'used' },
  { label: 'Reserve', sample: 'reserve' },
];

/** Shows one bar per node and disk storage. A bar turns red when it reaches the reserve. */
export function StorageCard() {
  const result = useQuery(storageDocument, {}, { kinds: ['clusters', 'changes'] });
  const bars = result.data?.clusters.flatMap(({ storages }) => listDiskStorages(storages)) ?? [];
  const hasShare = bars.some(({ templates = 0 }) => templates > 0);
  return (
    <Card title="Storage" actions={<Legend items={hasShare ? [shareLegend, ...legend] : legend} />}>
      <QueryResult result={result}>
        {({ clusters }) => (
          <div class="storages">
            {clusters.map(({ clusterId, name, storages }) => (
              <div key={clusterId}>
                {clusters.length > 1 && <h3>{name}</h3>}
                {listDiskStorages(storages).map((bar) => (
                  <StorageBar key={bar.label} {...bar} />
                ))}
              </div>
            ))}
          </div>
        )}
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
}: ReturnType<typeof listDiskStorages>[number]) {
  const toStyle = (bytes: number) => ({ inlineSize: `${(bytes / total) * 100}%` });
  return (
    <div class="storage">
      <span>{label}</span>
      <small>
        {templates > 0 && `Templates ${formatBytes(templates)} · `}
        {formatBytes(free)} free of {formatBytes(total)}
      </small>
      <div class="usage-bar" role="img" aria-label={`Reserve ${formatBytes(reserve)}`}>
        <i class={free <= reserve ? 'bad' : 'used'} style={toStyle(total - free)} />
        {templates > 0 && <i class="busy" style={toStyle(templates)} />}
        <i class="reserve" style={toStyle(reserve)} />
      </div>
    </div>
  );
}
