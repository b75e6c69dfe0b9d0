/** Compares the senders that the dashboard names with the tasks that Proxmox ran. */
import { expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { openDashboard } from './support/open-dashboard.ts';

test('with eight nodes, the matrix, the steps and the timeline name the node that sent each copy', async () => {
  const world = worldSchema.parse(buildWorld({ storage: 'data', nodes: 8, local: 1, shared: 0 }));
  const dashboard = await openDashboard({ world, speed: 0.001, config: { replicateAtStart: false } });
  onTestFinished(() => dashboard.close());
  const { jobs } = dashboard.hub();
  const page = await dashboard.open('/');
  await page.getByRole('grid').waitFor();
  // A cell names its sender only while it copies, so the page keeps every label.
  await page.evaluate(() => {
    const labels = new Set<string>();
    Reflect.set(window, 'labels', labels);
    new MutationObserver(() => {
      for (const cell of document.querySelectorAll('.cell.state-IN_PROGRESS'))
        labels.add(`${cell.getAttribute('aria-label')?.match(/ on (\w+):/)?.[1]} ${cell.textContent}`);
    }).observe(document, { subtree: true, attributes: true, childList: true });
  });
  dashboard.speedUp(5);
  await page.request.post(`${dashboard.url}/graphql`, {
    data: { query: 'mutation { replicate(input: {}) { userErrors { code } } }' },
  });
  await jobs?.settled();

  const { tasks, guests } = dashboard.simulator.state().clusters[0] ?? { tasks: [], guests: [] };
  const sent = tasks
    .filter(({ type }) => type === 'qmigrate')
    .map(({ node, id }) => ({
      sender: node,
      receiver: guests.find(({ vmid }) => vmid === Number(id))?.node,
    }));
  expect(sent).toHaveLength(7);
  expect(new Set(sent.map(({ sender }) => sender)).size).toBeGreaterThan(2);

  const labels = await page.evaluate((): string[] => [...Reflect.get(window, 'labels')]);
  expect(labels).not.toEqual([]);
  expect(sent.map(({ sender, receiver }) => `${receiver} from ${sender}`)).toEqual(
    expect.arrayContaining(labels),
  );

  await page.goto(`${dashboard.url}/runs/1`);
  await page
    .getByRole('heading', { name: `${guests.find(({ vmid }) => vmid === 9000)?.name} to 7 nodes` })
    .waitFor();
  const routes = await page.locator('[data-name=Node]').allInnerTexts();
  expect(routes.map((text) => /\w+ → \w+/.exec(text)?.[0] ?? text).sort()).toEqual(
    sent.map(({ sender, receiver }) => `${sender} → ${receiver}`).sort(),
  );
  const edges = await page.locator('.strip').evaluate((strip) => {
    // A line starts on the edge of its sender's lane, so allow a pixel for rounding.
    const findLane = (y: number) =>
      [...strip.children].find((lane) => lane.getBoundingClientRect().bottom + 1 > y)?.firstChild
        ?.textContent;
    return [...strip.querySelectorAll('.edge')].map((edge) => {
      const { top, bottom } = edge.getBoundingClientRect();
      const [from, to] = edge.matches('.down') ? [top, bottom] : [bottom, top];
      return { sender: findLane(from), receiver: findLane(to) };
    });
  });
  expect(edges).toHaveLength(7);
  expect(edges).toEqual(expect.arrayContaining(sent));
  expect(dashboard.violations).toEqual([]);
});

test('with three templates, only the selected one has lines, and each has one line of recent copies', async () => {
  const world = worldSchema.parse(buildWorld({ nodes: 3, local: 3, shared: 0 }));
  const dashboard = await openDashboard({ world, speed: 200 });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().jobs?.settled();
  const page = await dashboard.open('/runs/1', { hasTouch: true });
  const timeline = page.getByRole('region', { name: 'Timeline' });
  const dropdown = timeline.getByRole('combobox');
  const findBar = (vmid: number) => timeline.getByTitle(`template-${vmid}`).first();
  const listLines = () =>
    timeline
      .locator('.step-bar:has(.edge)')
      .evaluateAll((bars) => bars.map((bar) => Number(bar.getAttribute('title')?.match(/\d+/)?.[0])));
  await dropdown.waitFor();
  expect(await listLines()).toEqual([]);

  await dropdown.press('ArrowDown');
  await expect.poll(listLines).toEqual([9000, 9000]);
  await findBar(9001).click();
  await expect.poll(listLines).toEqual([9001, 9001]);
  await findBar(9002).tap();
  await expect.poll(listLines).toEqual([9002, 9002]);
  expect(await dropdown.inputValue()).toBe('9002');
  await findBar(9002).click();
  await expect.poll(listLines).toEqual([]);

  await page.goto(dashboard.url);
  const copies = page.locator('.recent-changes li > span', { hasText: 'copied' });
  await copies.first().waitFor();
  expect((await copies.allInnerTexts()).sort()).toEqual([
    'template-9000 is new on pve1, and was copied to pve2, pve3',
    'template-9001 is new on pve2, and was copied to pve1, pve3',
    'template-9002 is new on pve3, and was copied to pve1, pve2',
  ]);
  expect(dashboard.violations).toEqual([]);
});
