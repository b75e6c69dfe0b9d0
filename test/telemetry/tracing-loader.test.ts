import { expect, it } from 'vitest';
import { loadTracing } from '../../src/telemetry/tracing-loader.ts';

const endpoint = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:9' };

it.each([
  [{}, false],
  [endpoint, true],
  [{ OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'http://127.0.0.1:9/v1/traces' }, true],
  [{ OTEL_EXPORTER_OTLP_ENDPOINT: ' ' }, false],
  [{ ...endpoint, OTEL_SDK_DISABLED: 'TRUE' }, false],
  [{ ...endpoint, OTEL_SDK_DISABLED: 'false' }, true],
  [{ ...endpoint, OTEL_TRACES_EXPORTER: 'none' }, false],
])('with the environment variables %j, tracing.isEnabled is %s', async (environment, isOn) => {
  const silent = { info: () => undefined, warn: () => undefined };
  const tracing = await loadTracing(environment, silent);
  expect(tracing.isEnabled).toBe(isOn);
  await tracing.close();
});
