import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { createServerMetrics } from '../../../src/server/metrics/server-metrics.ts';

it('two servers in one process both export process metrics but have separate counters', async () => {
  const [first, second] = [1, 2].map(() => createServerMetrics(new Registry(), async () => undefined));
  first?.countLookup('hit');
  const texts = [(await first?.render())?.text, (await second?.render())?.text];
  for (const text of texts) expect(text?.match(/^process_cpu_seconds_total /gm)).toHaveLength(1);
  const hits = texts.map(
    (text) => /^template_hub_response_cache_lookups_total\{outcome="hit"\} (\d)/m.exec(text ?? '')?.[1],
  );
  expect(hits).toEqual(['1', '0']);
});
