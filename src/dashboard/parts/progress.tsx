import { formatBytes, formatDuration, formatRate } from './format.ts';
import { now } from '../live/currency.ts';

/** How far something is that copies bytes: a run, or a step of one. */
interface Copying {
  readonly percent: number;
  readonly bytesDone: number | string;
  readonly bytesTotal: number | string;
  readonly bytesPerSecond: number | null;
  readonly estimatedEndAt: string | null;
}

/** A bar with its percents. */
export function Bar({ percent, label }: { percent: number; label: string }) {
  return (
    <span class="bar">
      <progress max={100} value={percent} aria-label={label} />
      <span>{Math.floor(percent)} %</span>
    </span>
  );
}

/** 1.2 of 8 GiB, 190 MiB/s, 40s left: as far as it is known. */
export function Figures({ bytesDone, bytesTotal, bytesPerSecond, estimatedEndAt }: Omit<Copying, 'percent'>) {
  const parts = [
    Number(bytesTotal) > 0 && `${formatBytes(bytesDone)} of ${formatBytes(bytesTotal)}`,
    bytesPerSecond !== null && formatRate(bytesPerSecond),
    estimatedEndAt !== null && `${formatDuration(Date.parse(estimatedEndAt) - now.value)} left`,
  ];
  // Lines break between the parts, not in them.
  const whole = parts.filter((part) => part !== false).map((part) => part.replaceAll(' ', '\u{a0}'));
  return <span class="figures">{whole.join(' · ')}</span>;
}
