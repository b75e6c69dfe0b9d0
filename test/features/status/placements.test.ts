import { expect, test } from 'vitest';
import { placementTopic } from '../../../src/features/status/placements.ts';
import { evaluate } from '../placements/world.ts';

test('the warnings about grants have titles of their own', () => {
  const blockers = ['GRANT_NOT_INHERITED', 'REPLICA_EXPOSED', 'ISO_EJECTED'].map(
    (code) =>
      ({ subject: 'plan', kind: 'DEGRADED', code, message: code, vmid: 100, templateId: null }) as const,
  );
  const { cluster } = evaluate({ templates: [] });
  const problems = placementTopic.rules?.flatMap((rule) => rule({ ...cluster, blockers }));
  expect(new Set(problems?.map(({ title }) => title)).size).toBe(3);
});
