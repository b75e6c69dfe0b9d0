import { expect, test } from 'vitest';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';

const dayMs = 86_400_000;
const family = familyOf('debian', { keep: { versions: 1 }, removeOriginals: true, graceDays: 7 });

test.each([
  ['a retired original', false, 'will be deleted on'],
  ['the last copy of a retired version', true, 'is kept at least until'],
])('the summary gives the day on which the grace period of %s ends', async (_, isOriginalDeleted, fate) => {
  const scenario = await openScenario('one-template', { families: [family] });
  scenario.configure({ trust: { vmidRanges: [{ first: 9000, last: 9999 }] } });
  const readPending = async () => {
    await scenario.run();
    const problems = adviceSchema.array().parse(await scenario.hubJson('status'));
    expect(problems.flatMap((problem) => listAdviceDefects(problem))).toEqual([]);
    return problems.filter(({ code }) => code === 'IN_GRACE_PERIOD').map(({ summary }) => summary);
  };
  await scenario.run();
  if (isOriginalDeleted) await scenario.delete(9000);
  await scenario.add(9001, 'debian-1.1.0');
  await scenario.run();
  await scenario.advance(3 * 3_600_000);
  await scenario.run();
  await scenario.hub('removal', 'approve', '--yes');
  const pending = await readPending();
  expect(pending).toEqual([expect.stringMatching(`${fate} \\d{4}-\\d\\d-\\d\\d,`)]);
  const day = Date.parse(/\d{4}-\d\d-\d\d/.exec(pending[0] ?? '')?.[0] ?? '');

  await scenario.advance(day - 3_600_000 - scenario.clock.now());
  expect(await readPending()).toEqual(pending);
  await scenario.advance(dayMs + 3_600_000);
  expect(await readPending()).toEqual([]);
  expect(scenario.guests().map(({ vmid }) => vmid)).not.toContain(9000);
});
