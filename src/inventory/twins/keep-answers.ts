import type { Clock } from '../../lib/clock.ts';

/** The kept answer for a key, else what `ask` answers now. */
export type KeptAnswers<Answer> = (key: string, ask: () => Promise<Answer>) => Promise<Answer>;

/**
 * Asks once for each key and keeps the answer for `ageMs`; who asks meanwhile shares it. An answer that cannot be renewed is
 * good for as long again. A first failure is not kept, nor is an answer that `isTold` does not take for one.
 */
export function keepAnswers<Answer>(
  clock: Pick<Clock, 'now'>,
  ageMs: number,
  isTold: (answer: Answer) => boolean = () => true,
): KeptAnswers<Answer> {
  const kept = new Map<string, { readonly at: number; readonly answer: Promise<Answer> }>();
  return (key, ask) => {
    const former = kept.get(key);
    const now = clock.now();
    // A clock that was set back counts as well.
    if (former && Math.abs(now - former.at) < ageMs) return former.answer;
    const asked = ask();
    const answer = asked
      .then(isTold, () => false)
      .then((told) => {
        if (told) return asked;
        if (former) return former.answer;
        kept.delete(key);
        return asked;
      });
    kept.set(key, { at: now, answer });
    return answer;
  };
}
