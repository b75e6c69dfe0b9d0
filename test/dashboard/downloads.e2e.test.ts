import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { openDashboard } from './support/open-dashboard.ts';

test('the activity is downloaded as CSV with a byte order mark and without formulae, and as plain JSON', async () => {
  const dashboard = await openDashboard({ config: { replicateAtStart: false } });
  onTestFinished(() => dashboard.close());
  const { prisma } = dashboard.hub().store;
  await expect.poll(() => prisma.templateChange.count()).toBeGreaterThan(0);
  await prisma.templateChange.updateMany({ data: { name: '=Jörg' } });
  const page = await dashboard.open('/changes');
  await page.getByText('=Jörg').first().waitFor();
  const download = async (name: string): Promise<string> => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name }).click(),
    ]);
    return readFile(await file.path(), 'utf8');
  };
  expect(await download('Export CSV')).toMatch(/^\uFEFFat,kind,name,[^]*,'=Jörg,/);
  expect(JSON.parse(await download('Export JSON'))).toContainEqual(
    expect.objectContaining({ name: '=Jörg' }),
  );
});
