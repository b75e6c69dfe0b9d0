import { expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../src/app/main.ts';
import { loadSettings } from '../../src/cli/settings.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { createProxmoxClient } from '../../src/proxmox/client.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { createTestContext } from '../cli/support.ts';
import { openScenario } from '../support/environment/scenario.ts';

test.each(['reload', 'scan'])('a %s reconnects once an expired token is extended', async (trigger) => {
  const lab = await openScenario('separated-token', {
    tls: true,
    change: (cluster) => ({
      ...cluster,
      tokens: cluster.tokens.map((entry) => ({ ...entry, privsep: false })),
    }),
  });
  const context = createTestContext({ folder: lab.folder });
  const config = loadSettings({
    ...context,
    stdout: process.stdout,
    stderr: process.stderr,
    signal: new AbortController().signal,
  });
  let isExpired = true;
  const rejection = { status: 401, reason: 'access expired', body: '' };
  const hub = await createTemplateHub({
    ...context,
    config,
    logger: createSilentLogger(),
    createClient: (options) =>
      createProxmoxClient({
        ...options,
        guardHost: (_endpoint, send) => async (request) => (isExpired ? rejection : send(request)),
      }),
  });
  onTestFinished(() => hub.stop());
  const listErrors = async () =>
    (await listProblems(hub.store, context.clock)).filter(({ severity }) => severity === 'ERROR');
  await hub.replicator?.scan();
  const before = await listErrors();
  isExpired = false;
  await (trigger === 'reload' ? hub.reload(config) : hub.replicator?.scan());
  expect(await listErrors()).toEqual([]);
  expect(before).toMatchObject([{ code: 'UNAUTHENTICATED', summary: expect.stringContaining('expired') }]);
});
