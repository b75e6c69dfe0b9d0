import { nameState } from '../../domain/state-names.ts';

/**
 * The color class of each exception, and of work in progress. Other states are neutral. These include outdated and
 * orphaned, which a replica is during any edit or rebuild. If such a state lasts, a problem reports it.
 */
const colors: Readonly<Record<string, readonly string[]>> = {
  busy: ['BUILDING', 'REPLICATING', 'RUNNING', 'STARTED'],
  warn: ['BLOCKED', 'GONE', 'MISSING', 'PARTIAL'],
  bad: ['DENIED', 'FAILED', 'OFFLINE', 'REVOKED', 'UNREACHABLE'],
};

/** Renders an enum value as a badge. `color` and `name` replace the usual ones of the state. */
export function StateTag({ state, color, name }: { state: string; color?: string; name?: string }) {
  const usual = Object.keys(colors).find((key) => colors[key]?.includes(state)) ?? '';
  return <span class={`tag ${color ?? usual}`}>{name ?? nameState(state)}</span>;
}
