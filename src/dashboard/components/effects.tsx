import { isHarmful, noEffects } from '../../domain/effects.ts';
import { graphql, type FragmentOf } from '../live/graphql.ts';
import { pluralize } from '../texts/format.ts';
import { Lines } from './plan-lines.tsx';

export const effectFields = graphql(`
  fragment Effect on ChangeEffect {
    kind
    message
  }
`);

export type Effect = FragmentOf<typeof effectFields>;

const headings: Record<Effect['kind'], (count: number) => string> = {
  LOST_CHANNEL: () => 'Lookups would fail:',
  DELETION: (count) => `${pluralize(count, 'template')} would be deleted:`,
  MOVED_CHANNEL: () => 'Lookups would return another version:',
  RENAME: (count) => `${pluralize(count, 'template')} would be renamed:`,
  TAGS: (count) => `The tags of ${pluralize(count, 'template')} would change:`,
};

/** Lists what saving a policy or family leads to, by kind. */
export function Effects({ effects }: { effects: readonly Effect[] }) {
  if (effects.length === 0) return <p>{noEffects}</p>;
  return [...Map.groupBy(effects, ({ kind }) => kind)].map(([kind, group]) => (
    <div key={kind}>
      <p class={isHarmful({ kind }) ? 'notice warn' : undefined}>{headings[kind](group.length)}</p>
      <Lines items={group.map(({ message }) => message)} />
    </div>
  ));
}
