import { afterAll, beforeAll, expect, it } from 'vitest';
import { findSample, createTempFolder, runHub, runHubInProcess, startHub } from '../cli/support.ts';
import { startOtlpReceiver, type OtlpReceiver, type ReceivedSpan } from './support/otlp-receiver.ts';

const temp = createTempFolder();
let receiver: OtlpReceiver;

beforeAll(async () => {
  receiver = await startOtlpReceiver();
});
afterAll(async () => {
  await receiver.close();
  temp.remove();
});

const preload = { NODE_OPTIONS: `--import=${new URL('support/preload-sdk.ts', import.meta.url).href}` };

/** Returns the span names from the root of the trace to this span. */
function listAncestry(span: ReceivedSpan): string[] {
  const parent = receiver.findParent(span);
  return parent ? [...listAncestry(parent), span.name] : [span.name];
}

it('the tracing span of a Proxmox request is nested under the span of its run', async () => {
  const environment = { ...preload, OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url };
  const { code, stderr } = await runHub(['demo', '--exit-when-settled', '--port', '0'], {
    folder: temp.folder,
    environment,
  });
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const clones = receiver.spans.filter(({ name }) => name === 'POST /nodes/{node}/qemu/{vmid}/clone');
  expect(clones.length).toBeGreaterThan(0);
  for (const clone of clones) {
    const [run, step] = listAncestry(clone);
    const expectedRun = step?.includes('BUILD') ? 'run BUILD' : 'run REPLICATION';
    expect([run, step]).toEqual([expectedRun, expect.stringMatching(/^step /)]);
    expect(clone.attributes).toMatchObject({
      'template_hub.run': expect.any(Number),
      'template_hub.step': expect.any(Number),
      'template_hub.cluster': expect.any(String),
      'template_hub.vmid': expect.any(Number),
      'template_hub.upid': expect.stringMatching(/^UPID:.*:qmclone:/),
    });
    const upid = clone.attributes['template_hub.upid'];
    const [task] = receiver.spans.filter(
      (span) => span.name === 'task' && span.attributes['template_hub.upid'] === upid,
    );
    if (!task) throw new Error(`No task span found for ${upid}`);
    expect(receiver.findParent(task)?.spanId).toBe(receiver.findParent(clone)?.spanId);
    const polls = receiver.spans.filter((span) => receiver.findParent(span)?.spanId === task.spanId);
    expect(polls.map(({ name }) => name)).toContain('GET /nodes/{node}/tasks/{upid}/status');
    for (const { attributes } of polls) expect(attributes['template_hub.upid']).toBe(upid);
  }
  expect(receiver.text()).not.toMatch(/password|PVEAuthCookie|PVE:root@pam:|CSRF/i);
});

it("the server adds its spans to the client's trace", async () => {
  const apiToken = 'a-token-that-no-trace-may-ever-tell';
  await runHubInProcess(['import', findSample('lab_portal')], { folder: temp.folder });
  const environment = {
    ...preload,
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${receiver.url}/v1/traces`,
    OFFLINE: 'true',
    PORT: '0',
    LOG_FORMAT: 'json',
    API_TOKEN: apiToken,
  };
  const server = startHub(['serve'], { folder: temp.folder, environment });
  const [, url = ''] = await server.waitFor(/"url":"([^"]+)"/);
  const traceId = 'abcdef0123456789abcdef0123456789';
  const headers = {
    traceparent: `00-${traceId}-0123456789abcdef-01`,
    authorization: `Bearer ${apiToken}`,
    'content-type': 'application/json',
  };
  const query = '{ templates(filter: { name: { contains: "a-name-that-is-asked-for" } }) { totalCount } }';
  const body = JSON.stringify({ query });
  await (await fetch(`${url}/graphql`, { method: 'POST', headers, body })).text();
  for (let count = 0; count < 3; count += 1)
    await (await fetch(`${url}/api/templates/by-name/another-name?x=1`, { headers })).text();
  await (await fetch(`${url}/livez`, { headers })).text();
  await (await fetch(`${url}/api/templates`, { headers: { traceparent: headers.traceparent } })).text();
  server.kill();
  expect(await server.ended).toMatchObject({ code: 0 });
  const found = receiver.spans.filter((span) => span.traceId === traceId);
  const summaries = found.map(({ name, parentSpanId, attributes }) => [
    name,
    parentSpanId,
    attributes['template_hub.route_class'],
    attributes['http.response.status_code'],
  ]);
  const byName = ['GET /api/templates/by-name/:name', '0123456789abcdef', 'rest', 200];
  expect(summaries).toEqual([
    ['POST /graphql', '0123456789abcdef', 'graphql', 200],
    byName,
    byName,
    byName,
    ['GET /api/templates', '0123456789abcdef', 'rest', 401],
  ]);
  expect(receiver.text()).not.toMatch(new RegExp(`${apiToken}|a-name-that-is-asked-for|another-name`));
});
