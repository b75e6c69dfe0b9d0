import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ChangeKind, HubEventKind } from '../../prisma/types.ts';
import { serializeKinds, matchesFilter } from '../../src/webhooks/fan-out.ts';

const kind = fc.constantFrom(...Object.values(ChangeKind));
const eventKind = fc.constantFrom(...Object.values(HubEventKind));

test('a webhook filter matches template changes by kind and cluster', async () => {
  await fc.assert(
    fc.property(
      fc.array(kind),
      kind,
      fc.option(fc.constantFrom('lab', 'school')),
      fc.option(fc.constantFrom('lab', 'school')),
      (kinds, changeKind, wantedCluster, clusterId) => {
        const matches = matchesFilter(
          { kinds: serializeKinds(kinds), events: '', clusterId: wantedCluster },
          'kinds',
          { kind: changeKind, clusterId },
        );
        const ofKind = kinds.length === 0 || kinds.includes(changeKind);
        expect(matches).toBe(ofKind && (wantedCluster === null || wantedCluster === clusterId));
      },
    ),
  );
});

test('a webhook with a filter receives only the selected kinds of notification', async () => {
  await fc.assert(
    fc.property(fc.array(kind), fc.array(eventKind), kind, eventKind, (kinds, events, change, event) => {
      const webhook = { kinds: serializeKinds(kinds), events: serializeKinds(events), clusterId: null };
      const isOpen = kinds.length === 0 && events.length === 0;
      expect(matchesFilter(webhook, 'kinds', { kind: change, clusterId: 'lab' })).toBe(
        isOpen || kinds.includes(change),
      );
      expect(matchesFilter(webhook, 'events', { kind: event, clusterId: 'lab' })).toBe(
        isOpen || events.includes(event),
      );
    }),
  );
});

test('serializeKinds returns the change kinds of a webhook as a sorted list without duplicates', () => {
  expect(serializeKinds(['REMOVED', 'DISCOVERED', 'REMOVED'])).toBe('DISCOVERED,REMOVED');
});
