import { formatEnum } from '../texts/format.ts';

/** The color class of each state. Other states are neutral. */
const colors: Readonly<Record<string, readonly string[]>> = {
  good: ['DELIVERED', 'DONE', 'ONLINE', 'ORIGINAL', 'PRESENT', 'READY', 'SUCCEEDED', 'SYNCED'],
  busy: ['BUILDING', 'REPLICATING', 'RUNNING', 'STARTED'],
  warn: ['BLOCKED', 'DEGRADED', 'GONE', 'MISSING', 'ORPHANED', 'OUTDATED', 'PARTIAL'],
  bad: ['DENIED', 'FAILED', 'OFFLINE', 'REVOKED', 'UNREACHABLE'],
};

/** Renders an enum value as a badge. `color` replaces the usual color of the state. */
export function StateTag({ state, color }: { state: string; color?: string }) {
  const usual = Object.keys(colors).find((name) => colors[name]?.includes(state)) ?? '';
  return <span class={`tag ${color ?? usual}`}>{formatEnum(state)}</span>;
}
