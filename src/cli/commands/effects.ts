/** Shows what saving a policy or family leads to. */
import { isHarmful, noEffects } from '../../domain/effects.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { createNote, styled } from '../output/text.ts';
import type { Block } from '../output/writer.ts';

export const effectFields = graphql(`
  fragment EffectFields on ChangeEffect {
    kind
    clusterId
    vmid
    at
    message
  }
`);

export type EffectView = ResultOf<typeof effectFields>;

/** @param effects - Null unless the request was a dry run. */
export function describeEffects(effects: readonly EffectView[] | null): Block[] {
  if (effects === null) return [];
  if (effects.length === 0) return [noEffects];
  return [
    'The new settings have these effects:',
    ...effects.map((effect) => createNote(isHarmful(effect) ? styled('yellow', '!') : '-', effect.message)),
  ];
}
