import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startHub } from '../server/start-hub.ts';

const folder = join(import.meta.dirname, '..', '..', 'examples', 'monitoring');

function promtool(args: string[], input?: string) {
  const { error, status, stderr } = spawnSync('promtool', args, { cwd: folder, input, encoding: 'utf8' });
  return { error, status, stderr };
}

const listAlerts = (file: string) =>
  new Set(readFileSync(join(folder, file), 'utf8').match(/TemplateHub\w+/g));

test('every alert rule passes its promtool tests', () => {
  expect(listAlerts('alerts.test.yaml')).toEqual(listAlerts('alerts.yaml'));
  expect(promtool(['test', 'rules', 'alerts.test.yaml'])).toEqual({ status: 0, stderr: '' });
});

test('promtool accepts the exported metrics', async () => {
  const hub = await startHub();
  onTestFinished(() => hub.close());
  const metrics = await (await fetch(`${hub.url}/metrics`)).text();
  expect(promtool(['check', 'metrics'], metrics)).toEqual({ status: 0, stderr: '' });
});
