import { expect, test } from 'vitest';
import { arrangeLanes } from '../../../../src/dashboard/pages/runs/lanes.ts';
import { createStep } from '../../support/rows.ts';

const at = (seconds: number) => new Date(seconds * 1000).toISOString();

test('the run timeline arranges steps in one lane per node', () => {
  const steps = [
    { targetNode: 'lab10', startedAt: at(0), finishedAt: at(50) },
    { targetNode: 'lab2', startedAt: at(20), finishedAt: null },
    { targetNode: 'lab2', startedAt: at(0), finishedAt: at(50) },
    { targetNode: 'lab2', startedAt: at(50), finishedAt: at(100) },
    { targetNode: 'lab3', startedAt: null, finishedAt: null },
  ].map((step) => createStep({ ...step, kind: 'REMOVE' }));
  const lanes = arrangeLanes(steps, { from: 0, to: 100_000 });
  const actual = lanes.map(({ node, lines, segments }) => [
    node,
    lines,
    segments.map(({ start, length, line }) => [start, length, line]),
  ]);
  expect(actual).toEqual([
    [
      'lab2',
      2,
      [
        [0, 50, 0],
        [20, 80, 1],
        [50, 50, 0],
      ],
    ],
    ['lab10', 1, [[0, 50, 0]]],
  ]);
});

test('the run timeline keeps every step within the displayed time range', () => {
  const steps = [createStep({ targetNode: 'lab1', startedAt: at(11) })];
  const [lane] = arrangeLanes(steps, { from: 0, to: 10_000 });
  expect(lane?.segments).toMatchObject([{ start: 100, length: 0 }]);
});

test('each copy is connected to the nearer edge of the sending lane', () => {
  const steps = [
    createStep({ targetNode: 'lab3', startedAt: at(0) }),
    createStep({ targetNode: 'lab2', cloneSourceNode: 'lab3', startedAt: at(5) }),
  ];
  const lanes = arrangeLanes(steps, { from: 0, to: 10_000 });
  expect(lanes).toMatchObject([
    { node: 'lab1', segments: [] },
    { node: 'lab2', segments: [{ sender: 'lab3', rise: -1.5 }] },
    { node: 'lab3', segments: [{ sender: 'lab1', rise: 3.75 }] },
  ]);
});
