import { expect, test } from 'vitest';
import { describeGaps } from '../../../src/features/status/gaps.ts';

const gap = (template: string, node: string, hasOlderImage = false) => ({ template, node, hasOlderImage });

test('names no node on which one of the templates is not lacking', () => {
  expect(describeGaps([gap('a', 'pve2'), gap('b', 'pve2')])).toContain('pve2');
  expect(describeGaps([gap('a', 'pve2'), gap('b', 'pve3')])).not.toContain('pve');
});

test('promises an older image only if every node has one', () => {
  expect(describeGaps([gap('a', 'pve2', true), gap('a', 'pve3', true)])).toContain('older');
  expect(describeGaps([gap('a', 'pve2', true), gap('a', 'pve3')])).not.toContain('older');
});
