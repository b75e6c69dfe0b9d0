import { graphql, type FragmentOf } from '../live/graphql.ts';
import { planTexts as texts } from '../texts/plan.ts';
import { formatBytes } from './format.ts';

/** What is shown of a plan wherever one is shown. */
export const planFields = graphql(`
  fragment Plan on ReplicationPlan {
    clusterId
    errorMessage
    remarks
    lines {
      sourceVmid
      sourceName
      targetNode
      state
      way
      bytes
      reason
      warnings {
        message
      }
    }
    remove {
      vmid
      name
      node
      why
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

/** What a replication of a cluster would do: copies with their sum, and what is not possible with its reason. */
export function PlanLines({ plan }: { plan: Plan }) {
  const copies = plan.lines.filter(({ way }) => way !== null);
  const hindered = plan.lines.filter(
    ({ way, state }) => way === null && (state === 'NOT_POSSIBLE' || state === 'FAILED'),
  );
  const bytes = copies.reduce((sum, line) => sum + Number(line.bytes ?? 0), 0);
  const warnings = new Set(copies.flatMap((line) => line.warnings.map(({ message }) => message)));
  return (
    <section class="plan">
      <h3>{plan.clusterId}</h3>
      {plan.errorMessage !== null && <p class="notice bad">{plan.errorMessage}</p>}
      {plan.errorMessage === null && (
        <p>
          <strong>
            {copies.length === 0 ? texts.nothing : texts.copies(copies.length, formatBytes(bytes))}
          </strong>
        </p>
      )}
      <Lines
        items={copies.map((line) =>
          texts.copy(line.sourceName, line.targetNode, formatBytes(line.bytes ?? 0)),
        )}
      />
      {hindered.length > 0 && <p>{texts.notPossible(hindered.length)}</p>}
      <Lines items={hindered.map((line) => texts.place(line.sourceName, line.targetNode, line.reason))} />
      {plan.remove.length > 0 && <p>{texts.removes(plan.remove.length)}</p>}
      <Lines items={plan.remove.map(describeRemoval)} />
      {plan.keep.length > 0 && <p>{texts.keeps(plan.keep.length)}</p>}
      <Lines items={plan.keep.map((kept) => texts.place(kept.name, kept.node, kept.reason))} />
      {[...plan.remarks, ...warnings].map((remark) => (
        <p key={remark} class="notice warn">
          {remark}
        </p>
      ))}
    </section>
  );
}

function describeRemoval({ name, node, vmid, why }: Plan['remove'][number]): string {
  const template = texts.replica(name, node, vmid);
  return why === 'RETIRED_ORIGINAL' ? texts.original(template) : template;
}

/** Lines of a plan: the first few, and the others behind a word. */
export function Lines({ items }: { items: readonly string[] }) {
  const few = 8;
  if (items.length === 0) return null;
  const list = (some: readonly string[]) => (
    <ul class="lines">
      {some.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  );
  if (items.length <= few) return list(items);
  return (
    <>
      {list(items.slice(0, few - 1))}
      <details>
        <summary>{texts.more(items.length - few + 1)}</summary>
        {list(items.slice(few - 1))}
      </details>
    </>
  );
}
