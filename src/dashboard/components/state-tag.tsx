import { nameState } from '../../domain/state-names.ts';

/** The color class of each state. Other states are neutral. */
const colors: Readonly<Record<string, readonly string[]>> = {
  good: ['DELIVERED', 'DONE', 'ONLINE', 'ORIGINAL', 'PRESENT', 'READY', 'SUCCEEDED'],
  busy: ['BUILDING', 'REPLICATING', 'RUNNING', 'STARTED'],
  warn: ['BLOCKED', 'GONE', 'MISSING', 'ORPHANED', 'OUTDATED', 'PARTIAL'],
  bad: ['DENIED', 'FAILED', 'OFFLINE', 'REVOKED', 'UNREACHABLE'],
};

/** Renders an enum value as a badge. `color` and `name` replace the usual ones of the state. */
export function StateTag({ state, color, name }: { state: string; color?: string; name?: string }) {
  const usual = Object.keys(colors).find((key) => colors[key]?.includes(state)) ?? '';
  return <span class={`tag ${color ?? usual}`}>{name ?? nameState(state)}</span>;
}
