/**
 * A user's program, which `npm.ts` runs with the installed package in place of the sources. It replicates the clusters
 * in `CLUSTERS_FILE` into `DATABASE_URL`.
 */
import assert from 'node:assert/strict';
import {
  createSilentLogger,
  createTemplateHub,
  HubError,
  loadConfig,
  openStore,
  type Template,
} from '../../../src/index.ts';

/** Compiles only if the argument has a real type. */
function expectTyped<Value>(_value: Value & (0 extends 1 & Value ? never : unknown)): void {}

const options = { environment: { ...process.env, PORT: '0' } };
const config = loadConfig(options);
const logger = createSilentLogger();
const hub = await createTemplateHub({ config, logger });
expectTyped(config.port);
expectTyped(logger.level);
const { url } = await hub.start();
const { replicator, jobs } = hub;
assert.ok(replicator && jobs);

assert.equal((await replicator.scan()).length, config.clusters.length);
assert.equal((await replicator.plan({})).length, config.clusters.length);
for (const { id } of await replicator.request({ trigger: 'COMMAND' })) {
  const { outcome } = await jobs.finished(id);
  expectTyped(outcome);
  assert.equal(outcome, 'SUCCEEDED');
}
await assert.rejects(jobs.cancel(999), HubError);
await assert.rejects(jobs.retry(999, 'COMMAND'), HubError);
assert.deepEqual(await hub.reload(() => loadConfig(options)), []);
assert.equal((await fetch(`${url}/api/templates/stats`)).status, 200);
await hub.stop();

const store = await openStore({ url: process.env['DATABASE_URL'] ?? '' });
const replica = await store.prisma.template.findFirstOrThrow({ where: { isReplica: true } });
expectTyped(replica.vmid);
assert.equal((replica satisfies Template).isReplica, true);
await store.close();
