import { now } from '../live/connection.ts';
import { formatAge, formatDuration, formatDateTime } from './format.ts';

/** How long ago something was, or how soon it will be; the exact time is behind it. */
export function Age({ at }: { at: string }) {
  const time = Date.parse(at);
  return (
    <time dateTime={at} title={formatDateTime(time)}>
      {formatAge(time, now.value)}
    </time>
  );
}

/** How long something took, or takes until now. */
export function Duration({ from, to }: { from: string; to: string | null }) {
  const end = to === null ? now.value : Date.parse(to);
  return <span title={formatDateTime(Date.parse(from))}>{formatDuration(end - Date.parse(from))}</span>;
}
