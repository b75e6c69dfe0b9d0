/** Link rules could once be stored through the API. The upgrade hands them to the user. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { linkRulesSchema } from '../../src/features/links/index.ts';
import { openCopySource } from '../../src/store/copy-source.ts';
import { executeSql, readSyntheticDump } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadDump, loadRelease } from './support/load-release.ts';

async function upgrade(url: string) {
  const messages: string[] = [];
  const store = await openTestStore({ url, upgrade: true, warn: (message) => messages.push(message) });
  onTestFinished(() => store.close());
  const events = await store.prisma.auditEvent.findMany({ where: { actor: 'upgrade' } });
  return {
    links: await store.prisma.linkState.findMany({ orderBy: { toId: 'asc' } }),
    notices: messages.filter((message) => message.includes('The rules: ')),
    inputs: events.map(({ input }) => z.looseObject({}).parse(JSON.parse(input ?? ''))),
  };
}

test.each(['0.1.0', '0.2.0'])(
  'a link with rules from %s is paused, and they are logged and audited in the form of the clusters file',
  async (release) => {
    const { url } = await loadRelease(release);
    const { links, notices, inputs } = await upgrade(url);

    expect(links).toMatchObject([{ fromId: 'alpha', toId: 'beta', pausedAt: expect.any(Date) }]);
    expect(notices).toEqual([expect.stringContaining('template-hub link resume alpha beta')]);
    const rules: unknown = JSON.parse(notices[0]?.split('The rules: ')[1] ?? '');
    expect(inputs).toEqual([{ fromClusterId: 'alpha', toClusterId: 'beta', rules }]);
    expect(rules).toMatchObject({
      concurrency: 2,
      bandwidthLimit: 51_200,
      templates: { include: { names: ['alpine-*'] } },
    });
    expect(linkRulesSchema.parse(rules)).toMatchObject({ ...z.looseObject({}).parse(rules), paused: false });
    expect(await upgrade(url)).toEqual({ links, notices: [], inputs });
  },
);

test('rules that an intermediate release has kept are handed over, and their link is paused', async () => {
  const { url } = await loadRelease('0.14.0');
  await executeSql(url, `UPDATE link_states SET edited_rules = '{"concurrency":4}', paused_at = NULL`);
  expect(await upgrade(url)).toMatchObject({
    links: [{ pausedAt: expect.any(Date) }],
    notices: [expect.stringContaining('{"concurrency":4}')],
    inputs: [{ rules: { concurrency: 4 } }],
  });
});

test('a link whose stored rules equal those of the file keeps only its pause', async () => {
  // Each link's target is named after its case.
  const { links, inputs } = await upgrade((await loadDump(readSyntheticDump)).url);
  const running = ['same', 'untouched'];
  expect(links.flatMap(({ toId, pausedAt }) => (pausedAt ? [] : toId))).toEqual(running);
  const edited = links.map(({ toId }) => toId).filter((id) => ![...running, 'paused'].includes(id));
  expect(edited).not.toEqual([]);
  expect(inputs.map(({ toClusterId }) => toClusterId)).toEqual(edited);
});

test('a copy of an older database reports the rules too', async () => {
  const messages: string[] = [];
  const source = await openCopySource((await loadRelease('0.1.0')).url, (message) => messages.push(message));
  onTestFinished(() => source.close());
  expect(await source.read(({ auditEvent }) => auditEvent.count({ where: { actor: 'upgrade' } }))).toBe(1);
  expect(messages).toEqual([expect.stringContaining('The rules: ')]);
});
