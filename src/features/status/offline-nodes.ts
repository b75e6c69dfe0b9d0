import type { Problem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { adviseOnOfflineOriginal, lostNodeCondition } from '../replication/index.ts';

const maxNamedOriginals = 10;

/** Says that a node is offline, and what is left of its originals. */
export function describeOfflineNode(
  node: string,
  count: string,
  facts: Parameters<typeof adviseOnOfflineOriginal>[1],
): Pick<Problem, 'summary' | 'message' | 'remedies'> {
  const outage = `Node ${node} is offline (${count})`;
  const start = createRemedy('Bring the node back, unless it is off on purpose');
  const message = `${outage}. ${start.label}`;
  const originals = facts.templates.filter((row) => row.node === node && getTemplateRole(row) === 'original');
  if (originals.length === 0) return { summary: outage, message, remedies: [start] };
  const all = originals.map((row) => adviseOnOfflineOriginal(row, facts));
  const named = all.slice(0, maxNamedOriginals);
  const findings = `Of its originals, ${named.map(({ finding }) => finding).join('; ')}`;
  const replicated = all.filter(({ replicaCount }) => replicaCount > 0).length;
  const overview = `Online nodes have intact replicas of ${replicated} of its ${all.length} originals`;
  const more = all.length > named.length ? `. It holds ${all.length - named.length} more` : '';
  const guide = named.some(({ steps }) => steps.length === 0)
    ? '. See docs/guides/recover-a-template.md'
    : '';
  const giveUp = {
    label: lostNodeCondition,
    caution: 'This removes its originals from Proxmox, and recreates them from replicas on other nodes',
    displacesOriginal: true,
    steps: named.flatMap(({ steps }) => steps),
  };
  return {
    summary: `${outage}. ${all.length === 1 ? findings : overview}`,
    message: `${message}. ${findings}${more}${guide}`,
    remedies: giveUp.steps.length > 0 ? [start, giveUp] : [start],
  };
}
