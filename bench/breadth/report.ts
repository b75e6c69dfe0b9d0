/** Ranks the measured rows, and formats the table and the result line. */
import type { Cost } from '../support/cost.ts';

/** The most CPU time that a command should take on the large inventory, as a multiple of `node -e 0`. */
const commandAim = 25;

/** These commands read every template from Proxmox. Like the other interfaces, they have no aim. */
const commandsWithoutAim = new Set(['scan', 'doctor', 'replication plan']);

export type Interface = 'graphql' | 'rest' | 'cli' | 'library' | 'dashboard';

export interface Row {
  readonly interface: Interface;
  readonly name: string;
  readonly small: Cost;
  readonly large: Cost;
}

/** Returns the lines of the table, with the worst gap first. `nodeMs` is the CPU time of `node -e 0`. */
export function formatTable(rows: readonly Row[], nodeMs: number): string[] {
  const header = ['', 'gap', 'small ms', 'large ms', 'small/node', 'large/node', 'large/small', 'statements'];
  const body = rank(rows, nodeMs).map(({ interface: kind, name, small, large, gap, growth }) => [
    `${kind} ${name}`,
    gap?.toFixed(2) ?? '',
    ...[small.cpuMs, large.cpuMs, small.cpuMs / nodeMs, large.cpuMs / nodeMs, growth].map((figure) =>
      figure.toFixed(1),
    ),
    Number.isNaN(large.statements) ? '' : `${small.statements}, ${large.statements}`,
  ]);
  const width = Math.max(...body.map(([label = '']) => label.length));
  return [header, ...body].map(([label = '', ...cells]) =>
    [label.padEnd(width), ...cells.map((cell) => cell.padStart(11))].join(' ').trimEnd(),
  );
}

/** Returns the result line, which has the worst gap if a row with an aim was measured. */
export function formatResult(rows: readonly Row[], nodeMs: number): string {
  const ranked = rank(rows, nodeMs);
  const gaps = ranked.flatMap(({ gap }) => gap ?? []);
  const worst = gaps.length > 0 ? ` cli=${Math.max(...gaps).toFixed(2)}` : '';
  const missed = gaps.filter((gap) => gap > 1).length;
  const growth = Math.max(...ranked.map((row) => row.growth)).toFixed(1);
  return `BREADTH${worst} growth=${growth} missed=${missed}/${gaps.length} node_ms=${nodeMs.toFixed(0)}`;
}

function rank(rows: readonly Row[], nodeMs: number) {
  return rows
    .map((row) => ({
      ...row,
      gap:
        row.interface === 'cli' && !commandsWithoutAim.has(row.name)
          ? row.large.cpuMs / (commandAim * nodeMs)
          : undefined,
      growth: row.large.cpuMs / row.small.cpuMs,
    }))
    .toSorted((left, right) => (right.gap ?? 0) - (left.gap ?? 0) || right.large.cpuMs - left.large.cpuMs);
}
