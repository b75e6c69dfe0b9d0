import { isHeldUp } from '../../domain/plan-line.ts';
import { graphql, type FragmentOf } from '../live/graphql.ts';
import { formatBytes, pluralize } from '../texts/format.ts';

export const planFields = graphql(`
  fragment Plan on ReplicationPlan {
    clusterId
    errorMessage
    lines {
      sourceVmid
      sourceName
      targetNode
      state: status
      method
      bytes
      spaceBytes
      trafficBytes
      reasonCode
      reason
    }
    remove {
      vmid
      name
      node
      cause
    }
    keep {
      vmid
      name
      node
      reason
    }
  }
`);

type Plan = FragmentOf<typeof planFields>;

/** Renders a replication plan: the replicas to create or remove, and the blocked replicas. */
export function PlanLines({ plan }: { plan: Plan }) {
  const copies = plan.lines.filter(({ method }) => method !== null);
  const blocked = plan.lines.filter(isHeldUp);
  const idle = blocked.length > 0 ? 'No copy can start.' : 'Nothing to copy.';
  const total = (field: 'spaceBytes' | 'trafficBytes') =>
    formatBytes(copies.reduce((sum, line) => sum + Number(line[field] ?? 0), 0));
  return (
    <section class="plan">
      <h3>{plan.clusterId}</h3>
      {(plan.errorMessage === null || copies.length > 0) && (
        <p>
          <strong>
            {copies.length === 0 ? idle : addSize(pluralize(copies.length, 'copy', 'copies'), copies)}
          </strong>
        </p>
      )}
      {copies.some(({ bytes }) => bytes !== null) && (
        <p>
          Expected: {total('spaceBytes')} of space, {total('trafficBytes')} of network traffic
        </p>
      )}
      <Lines items={copies.map((line) => addSize(`${line.sourceName} → ${line.targetNode}`, [line]))} />
      {blocked.length > 0 && <p>{pluralize(blocked.length, 'copy', 'copies')} blocked or failed:</p>}
      <Lines items={blocked.map((line) => formatReason(line.sourceName, line.targetNode, line.reason))} />
      {plan.remove.length > 0 && (
        <p>
          {pluralize(plan.remove.length, 'template or replica', 'templates or replicas')} would be removed:
        </p>
      )}
      <Lines items={plan.remove.map(describeRemoval)} />
      {plan.keep.length > 0 && (
        <p>{pluralize(plan.keep.length, 'template or replica', 'templates or replicas')} would be kept:</p>
      )}
      <Lines items={plan.keep.map((kept) => formatReason(kept.name, kept.node, kept.reason))} />
    </section>
  );
}

/** Appends the size of the copies if it is known. An update in place has none, and neither has work that must wait. */
function addSize(text: string, lines: Plan['lines']): string {
  const sizes = lines.flatMap(({ bytes }) => (bytes === null ? [] : Number(bytes)));
  return sizes.length === 0 ? text : `${text}, ${formatBytes(sizes.reduce((sum, size) => sum + size))}`;
}

function describeRemoval({ name, node, vmid, cause }: Plan['remove'][number]): string {
  const template = formatGuest({ name, vmid, node });
  return cause === 'RETIRED_ORIGINAL' ? `${template}: original template of a retired version` : template;
}

/** Renders a list and collapses all but the first few items. */
export function Lines({ items }: { items: readonly string[] }) {
  const maxVisible = 8;
  if (items.length === 0) return null;
  const list = (subset: readonly string[]) => (
    <ul class="lines">
      {subset.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  );
  if (items.length <= maxVisible) return list(items);
  return (
    <>
      {list(items.slice(0, maxVisible - 1))}
      <details>
        <summary>{items.length - maxVisible + 1} more</summary>
        {list(items.slice(maxVisible - 1))}
      </details>
    </>
  );
}

/** Names a guest in a plan: "debian (9000) on pve1". */
export function formatGuest({ name, vmid, node }: { name: string; vmid: number; node: string }): string {
  return `${name} (${vmid}) on ${node}`;
}

/** Says why a plan skips or keeps a guest: "debian on pve1: the node is offline". */
export function formatReason(name: string, node: string, reason: string | null): string {
  return `${name} on ${node}: ${reason ?? 'reason unknown'}`;
}
