import { expect, test } from 'vitest';
import {
  decideEarlyRun,
  type ObstacleHistory,
  type Outstanding,
} from '../../../src/features/replication/cleared-blockers.ts';

const key = 'copy';
const states = {
  full: [{ key, obstacle: 'NO_SPACE', isBlocked: true }],
  offline: [{ key, obstacle: 'NODE_OFFLINE', isBlocked: true }],
  failed: [{ key, obstacle: 'TASK_FAILED', isBlocked: false }],
  ready: [{ key, isBlocked: false }],
  paused: [{ key, isBlocked: false }],
  done: [],
} satisfies Record<string, Outstanding[]>;

test.each<[(keyof typeof states)[], number[]]>([
  [['ready', 'ready', 'failed', 'failed'], []],
  [['full', 'offline', 'done'], []],
  [['full', 'ready', 'ready'], [1]],
  [['full', 'paused', 'ready'], [2]],
  [['failed', 'ready', 'failed', 'ready'], [1]],
  [['failed', 'offline', 'failed', 'failed'], [2]],
  [
    ['full', 'ready', 'offline', 'ready', 'full', 'ready'],
    [1, 3],
  ],
  [
    ['full', 'ready', 'done', 'full', 'ready'],
    [1, 4],
  ],
])('a copy that is %j gets a run after the scans %j', (scans, expected) => {
  let history: ObstacleHistory = new Map();
  const due = scans.flatMap((state, index) => {
    const decision = decideEarlyRun(history, states[state], state !== 'paused');
    history = decision.history;
    return decision.isDue ? index : [];
  });
  expect(due).toEqual(expected);
});
