import { now } from '../live/connection.ts';
import { formatAge, formatDuration, formatDateTime } from '../texts/format.ts';

/** Renders a relative time with the exact time as a tooltip, or `fallback` if `at` is null. */
export function Age({ at, fallback }: { at: string | null; fallback?: string }) {
  if (at === null) return <>{fallback}</>;
  const time = Date.parse(at);
  return (
    <time dateTime={at} title={formatDateTime(time)}>
      {formatAge(time, now.value)}
    </time>
  );
}

/** Creates a sortable table column that shows the ISO timestamp in `field` as an `Age`. */
export function createAgeColumn<Field extends string>(name: string, field: Field, fallback?: string) {
  const value = (row: Readonly<Record<Field, string | null>>): string | null => row[field];
  return {
    name,
    value,
    render: (row: Parameters<typeof value>[0]) => <Age at={value(row)} fallback={fallback} />,
  };
}

/** Renders the time between two ISO timestamps. Counts up live if `to` is null. */
export function Duration({ from, to }: { from: string; to: string | null }) {
  const end = to === null ? now.value : Date.parse(to);
  return <span title={formatDateTime(Date.parse(from))}>{formatDuration(end - Date.parse(from))}</span>;
}
