import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  formatReplicaName,
  sanitizeGuestName,
} from '../../../../src/features/placements/policy/replica-name.ts';

const parts = { name: 'ubuntu-22.04-template', node: 'pve2', vmid: 111 };
const pattern = '<name>-replica';
const dnsName =
  /^(?=.{1,63}$)[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?)*$/;

describe('formatReplicaName', () => {
  it.each<[string, Partial<typeof parts>, string]>([
    [pattern, {}, 'ubuntu-22.04-template-replica'],
    ['<name>-<node>', {}, 'ubuntu-22.04-template-pve2'],
    ['r<vmid>.<node>', {}, 'r111.pve2'],
    [pattern, { name: 'Übung_1 (alt)' }, 'Ubung-1-alt-replica'],
    [pattern, { name: '???' }, 'replica'],
    ['<name>', { name: '???' }, 'template-111'],
    [pattern, { name: 'x'.repeat(80) }, `${'x'.repeat(55)}-replica`],
    ['<name>', { name: '--a--b-.-c-' }, 'a--b.c'],
    [pattern, { name: 'web--2024---old' }, 'web--2024---old-replica'],
    ['<name>', { name: 'a - b_-_c' }, 'a-b-c'],
  ])('expands the pattern %s to a valid name, given the values %o', (namePattern, overrides, expected) => {
    expect(formatReplicaName(namePattern, { ...parts, ...overrides })).toBe(expected);
  });

  it('returns a valid DNS name of at most 63 characters and preserves the suffix', async () => {
    const name = fc.string({ unit: 'grapheme', maxLength: 120 });
    await fc.assert(
      fc.property(name, fc.constantFrom('pve1', 'node-with-a-long-name-12'), (text, node) => {
        const plain = formatReplicaName(pattern, { ...parts, name: text, node });
        expect(plain).toMatch(dnsName);
        expect(plain.endsWith('replica')).toBe(true);
        expect(formatReplicaName('<name>-on-<node>', { ...parts, name: text, node })).toMatch(
          new RegExp(`on-${node}$`),
        );
        expect(formatReplicaName('<name><name>', { ...parts, name: text, node })).toMatch(dnsName);
      }),
    );
  });

  it('leaves valid names unchanged', async () => {
    await fc.assert(
      fc.property(
        fc.stringMatching(/^[a-z][a-z0-9]{0,10}(-{1,3}[a-z0-9]{1,5})?(\.[a-z0-9]{1,8})?$/),
        (name) => {
          expect(sanitizeGuestName(name)).toBe(name);
          expect(sanitizeGuestName(sanitizeGuestName(name))).toBe(name);
        },
      ),
    );
  });
});
