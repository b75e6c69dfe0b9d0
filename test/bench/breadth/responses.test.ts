import { describe, expect, it } from 'vitest';
import { findEmptyFields, readData, requireText } from '../../../bench/breadth/responses.ts';

describe('readData', () => {
  it('returns the data of a success', () => {
    const data = { replicate: { userErrors: [] } };
    expect(readData({ data })).toEqual(data);
  });

  it.each([
    { data: { stats: 1 }, errors: [{ message: 'Timed out' }] },
    { data: { replicate: { userErrors: [{ message: 'Unknown node' }] } } },
    { error: 'Unauthorized' },
  ])('rejects %j', (response) => {
    expect(() => readData(response)).toThrow('The request failed');
  });
});

describe('findEmptyFields', () => {
  it('names each field that is null or an empty list', () => {
    expect(findEmptyFields({ family: null, classes: { nodes: [] } })).toEqual([
      'data.family',
      'data.classes.nodes',
    ]);
    expect(findEmptyFields([])).toEqual(['data']);
  });

  it('accepts a field that has a value in one row', () => {
    const nodes = [
      { replicas: [], pool: null },
      { replicas: [{ vmid: 100 }], pool: null },
    ];
    expect(findEmptyFields({ nodes })).toEqual(['data.nodes.pool']);
  });

  it('accepts zero, false and the absence of user errors', () => {
    expect(findEmptyFields({ bytes: 0, paused: false, userErrors: [] })).toEqual([]);
  });
});

describe('requireText', () => {
  it('rejects output without the text', () => {
    expect(() => requireText('Course 1', 'Course')).not.toThrow();
    expect(() => requireText('No classes.', 'Course')).toThrow('Expected "Course" in: No classes.');
  });
});
