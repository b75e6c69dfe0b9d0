import { describe, expect, it } from 'vitest';
import { formatMarker, parseMarker, type Marker } from '../../../src/inventory/lineage/marker.ts';
import {
  formatPublishedGeneration,
  parsePublishedRevision,
} from '../../../src/inventory/lineage/publication.ts';

const generation = formatPublishedGeneration(12, 'token');

describe('the generation of a publication', () => {
  it.each([
    [generation, 12],
    ['ab12cd34ab12cd34', undefined],
    [null, undefined],
  ])('%s has revision %s', (text, revision) => {
    expect(parsePublishedRevision(text)).toBe(revision);
  });

  it('differs between two attempts at a revision', () => {
    expect(formatPublishedGeneration(12, 'other')).not.toBe(generation);
  });

  it('can be stored in a marker as the generation and as the build ID', () => {
    const ids = { vmid: 201, source: 111, classId: 3 };
    const marker: Marker = { kind: 'class-base', ...ids, generation, build: generation, token: 't' };
    expect(parseMarker(formatMarker(marker), 201)).toEqual(marker);
  });
});
