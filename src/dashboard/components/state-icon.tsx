import type { DisplayState } from '../texts/states.ts';

const warning = 'M8 2.3 14.2 13H1.8zM8 6.3v3.2M8 11.2v.2';
const circle = 'M8 2.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 1 0 0-11z';

/** The SVG path of each state icon, drawn in a 16 × 16 view box. */
const outlines: Readonly<Record<DisplayState, string>> = {
  ORIGINAL: 'M8 2l6 6-6 6-6-6z',
  PRESENT: 'M3 8.5l3.3 3.3L13 4.7',
  SHARED: 'M3 5.5h9M9.5 3 12 5.5 9.5 8M13 10.5H4M6.5 8 4 10.5 6.5 13',
  WAITING: circle,
  IN_PROGRESS: 'M8 2v8M4.5 6.5 8 10l3.5-3.5M3 13.5h10',
  MISSING: circle,
  OUTDATED: 'M13 8.5a5 5 0 1 1-1.4-4M13 1.8v3.4H9.6',
  FAILED: 'M4 4l8 8M12 4l-8 8',
  BLOCKED: `${circle}M4.1 4.1l7.8 7.8`,
  ON_DEMAND: 'M4.5 8h7M8 4.5v7',
  EXCLUDED: 'M4.5 8h7',
  UNKNOWN: 'M5.7 5.9a2.3 2.3 0 1 1 3.4 2c-.8.5-1.1 1-1.1 1.9M8 12.4v.2',
  PREVIOUS: 'M5.5 3.5l-3 3 3 3M2.5 6.5H10a3.2 3.2 0 010 6.4H7',
  ORPHANED: 'M2.5 3h11v3h-11zM3.5 6v7h9V6M6.8 9h2.4',
  DELETED: 'M8 2l6 6-6 6-6-6zM2.5 13.5l11-11',
  MODIFIED: 'M2.5 13.5l.8-3.3L11 2.5 13.5 5l-7.7 7.7z',
  DISK_MISSING: warning,
  UNVERIFIED: warning,
  UNTRUSTED: warning,
  UNUSABLE: warning,
  REVOKED: 'M3.5 7.5h9v6h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5',
  OFFLINE: 'M8 2v5.5M4.7 4.7a5 5 0 1 0 6.6 0',
};

/** Renders a decorative state icon. The caller must provide a visible or accessible label. */
export function StateIcon({ state }: { state: DisplayState }) {
  return (
    <svg class={`icon state-${state}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={outlines[state]} />
    </svg>
  );
}
