import { expect, onTestFinished, test } from 'vitest';
import { openDashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

test('the page finds clones only on request, shows a failure instead of a list, and offers viewers no button', async () => {
  const dashboard = await openDashboard({ world: 'demo', config: { replicateAtStart: false } });
  onTestFinished(() => dashboard.close());
  const path = '/templates/alpha/113';
  const page = await dashboard.open(path);
  let requests = 0;
  await page.route(/operationName=TemplateClones/, (route) =>
    ++requests === 1 ? route.continue() : route.abort(),
  );
  await page.reload();
  const section = page.getByRole('region', { name: 'Clones', exact: true });
  const button = section.getByRole('button', { name: 'Find clones' });
  await button.waitFor();
  expect(requests).toBe(0);

  await button.click();
  await section.getByRole('table').waitFor();
  expect(await section.getByRole('rowheader').allTextContents()).toEqual(['dns (122)', 'proxy (123)']);
  expect(requests).toBe(1);

  await button.click();
  await section.getByRole('alert').waitFor();
  expect(await section.getByRole('table').count()).toBe(0);

  const adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
  const token = await createToken(dashboard, { name: 'viewer', role: 'VIEWER', adminToken });
  const viewer = await signIn(dashboard, path, token);
  await viewer.getByText('operator role').waitFor();
  expect(await viewer.getByRole('button', { name: 'Find clones' }).count()).toBe(0);
  expect(dashboard.violations).toEqual([]);
});
