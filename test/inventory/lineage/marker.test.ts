import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  findMarkers,
  formatMarker,
  markDescription,
  maxDescriptionLength,
  parseMarker,
  stripMarkers,
  type Marker,
} from '../../../src/inventory/lineage/marker.ts';

const hex = fc.stringMatching(/^[0-9a-f]{16}$/);
const vmid = fc.integer({ min: 100, max: 999_999_999 });
const lineage = {
  kind: fc.constantFrom('replica' as const, 'class-base' as const, 'teacher' as const, 'student' as const),
  vmid,
  source: vmid,
  generation: hex,
  token: fc.stringMatching(/^[A-Za-z0-9_-]{1,64}$/),
};
const marker: fc.Arbitrary<Marker> = fc.oneof(
  fc.record(lineage),
  fc.record({ ...lineage, classId: fc.integer({ min: 1, max: 999_999_999 }) }),
);
/** Descriptions without markers or trailing whitespace, which Proxmox trims. */
const text = fc
  .string({ unit: 'binary', maxLength: 300 })
  .filter((value) => !value.includes('template-hub: v') && !/[\r\0]/.test(value))
  .map((value) => value.trimEnd());

const sample: Marker = {
  kind: 'replica',
  vmid: 201,
  source: 111,
  generation: 'ab12cd34ab12cd34',
  token: 'k3J_9-x',
};

describe('the lineage marker', () => {
  it('is formatted as a single line', () => {
    expect(formatMarker(sample)).toMatch(
      /^template-hub: v1 kind=replica vmid=201 source=111 generation=ab12cd34ab12cd34 token=k3J_9-x check=[0-9a-f]{8}$/,
    );
    expect(formatMarker({ ...sample, classId: 5 })).toContain(' class=5 token=');
    const keyed = { ...sample, classId: 5, classKey: 'k1' };
    expect(findMarkers(formatMarker(keyed))).toEqual([keyed]);
  });

  it('can be written into any guest description and parsed back', async () => {
    await fc.assert(
      fc.property(text, marker, (description, value) => {
        const marked = markDescription(description, value);
        expect(parseMarker(marked, value.vmid)).toEqual(value);
        expect(stripMarkers(marked)).toBe(description);
      }),
    );
  });

  it('is ignored on a clone that inherited the marker from its source', async () => {
    await fc.assert(
      fc.property(marker, vmid, (value, other) => {
        fc.pre(other !== value.vmid);
        expect(parseMarker(formatMarker(value), other)).toBeUndefined();
        expect(findMarkers(formatMarker(value))).toEqual([value]);
      }),
    );
  });

  it('replaces the marker that a clone inherited from its source', async () => {
    await fc.assert(
      fc.property(text, marker, marker, (description, first, second) => {
        const marked = markDescription(markDescription(description, first), second);
        expect(findMarkers(marked)).toEqual([second]);
        expect(stripMarkers(marked)).toBe(description);
      }),
    );
  });

  it('is rejected if any character is changed or removed', async () => {
    await fc.assert(
      fc.property(marker, fc.nat(), fc.constantFrom('', 'x', '0', ' '), (value, at, put) => {
        const line = formatMarker(value);
        const index = at % line.length;
        const damaged = line.slice(0, index) + put + line.slice(index + 1);
        fc.pre(damaged !== line);
        expect(findMarkers(damaged)).toEqual([]);
      }),
    );
  });

  it('stays intact when the description is truncated to the length limit', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 8000, max: 9000 }), marker, (length, value) => {
        const marked = markDescription('ü'.repeat(length), value);
        expect(marked.length).toBeLessThanOrEqual(maxDescriptionLength);
        expect(parseMarker(marked, value.vmid)).toEqual(value);
      }),
    );
  });

  it('is rejected if its kind is invalid', () => {
    expect(findMarkers(formatMarker({ ...sample, kind: 'transit' }))).toEqual([]);
  });

  it('is parsed from multiline text with CRLF line endings', () => {
    expect(parseMarker(`# Title\r\n\r\n  ${formatMarker(sample)}\r\nmore`, 201)).toEqual(sample);
    expect(parseMarker(undefined, 201)).toBeUndefined();
    expect(stripMarkers('template-hub: v1 kind=replica vmid=…\nkept')).toBe('kept');
    expect([stripMarkers(undefined), findMarkers(undefined)]).toEqual(['', []]);
  });
});
