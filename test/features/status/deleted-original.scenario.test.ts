/** Follows the commands that the status prints after an original has been deleted. */
import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

test.each([
  // The copy from which it is recovered stays as a previous image.
  { answer: 'first', index: 0, nodes: ['pve1', 'pve2', 'pve2'] },
  { answer: 'second', index: 1, nodes: [] },
])('the $answer answer to a deleted original leaves templates on $nodes', async ({ index, nodes }) => {
  const lab = await openScenario('one-template');
  await lab.run();
  await lab.delete(9000);
  await lab.hub('scan');

  const answers = (await lab.hub('status')).stdout.match(/(?<=^ {6}template-hub ).+/gm) ?? [];
  expect(answers).toHaveLength(2);
  expect(await lab.hub(...(answers[index]?.split(' ') ?? []), '--yes')).toMatchObject({ code: 0 });
  await lab.advance(20_000);
  await lab.run();

  expect(
    lab
      .guests()
      .map(({ node }) => node)
      .sort(),
  ).toEqual(nodes);
  expect(await lab.hubJson('status')).toEqual([]);
});

test('commands have one word for a deleted original, and status names the settings that remove old builds', async () => {
  const lab = await openScenario('one-template');
  await lab.run();
  await lab.delete(9000);
  await lab.hub('scan');

  for (const command of ['status', 'stats', 'template list', 'template show 9000', 'template history']) {
    const { stdout } = await lab.hub(...command.split(' '));
    expect(stdout, command).toContain('deleted');
    expect(stdout, command).not.toMatch(/missing|orphaned|disappeared|no longer exists/);
  }
  expect(await lab.hubJson('status')).toMatchObject([
    { code: 'ORIGINAL_MISSING', message: expect.stringMatching(/keep rule.*orphans: remove/) },
  ]);
  expect(await lab.hubJson('template', 'show', '9000')).toMatchObject([
    { problems: [{ code: 'ORIGINAL_MISSING' }] },
  ]);
});

test.each([
  { policy: {}, result: 'fail', found: [false, false] },
  { policy: { namePattern: '<name>' }, result: 'find only replicas', found: [false, true] },
])('the note says that lookups $result, and they do', async ({ policy, result, found }) => {
  const lab = await openScenario('one-template', { policy });
  const name = lab.guests()[0]?.name ?? '';
  await lab.run();
  await lab.delete(9000);
  await lab.hub('scan');

  const text = expect.stringContaining(`Lookups of ${name} ${result}`);
  expect(await lab.hubJson('status')).toMatchObject([{ severity: 'INFO', summary: text, message: text }]);
  const answers = [await lab.resolve(name, 'pve1'), await lab.resolve(name, 'pve2')];
  expect(answers.map((vmid) => typeof vmid === 'number')).toEqual(found);
});
