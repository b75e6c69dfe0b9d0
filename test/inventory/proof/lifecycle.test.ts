import { expect, test } from 'vitest';
import { decideHistory } from '../../../src/inventory/proof/lifecycle.ts';

/** Parses tasks such as `qmdestroy pve2 failed`, oldest first. By default, a task has succeeded on pve1. */
function parseTasks(lines: readonly string[]) {
  return lines
    .map((line, startTime) => {
      const [type = '', node = 'pve1', status = 'OK'] = line.split(' ');
      const running = status === 'running';
      return { type, node, startTime, running, exitStatus: running ? undefined : status };
    })
    .toReversed();
}

test.each([
  [[], 'UNKNOWN'],
  [['qmclone', 'vzdump'], 'UNKNOWN'],
  [['qmcreate'], 'CONVERTED'],
  [['vztemplate'], 'CONVERTED'],
  [['qmtemplate pve1 running'], 'CONVERTED'],
  [['qmtemplate', 'qmdestroy'], 'UNKNOWN'],
  [['qmrestore'], 'RESTORED'],
  [['vzrestore', 'vzdump'], 'RESTORED'],
  [['qmtemplate', 'qmrestore'], 'RESTORED'],
  [['qmrestore', 'qmstart', 'qmtemplate'], 'CONVERTED'],
  [['qmrestore', 'qmdestroy'], 'UNKNOWN'],
  [['qmrestore', 'qmdestroy pve1 failed'], 'RESTORED'],
  [['qmrestore', 'qmtemplate pve1 failed'], 'RESTORED'],
  [['qmtemplate', 'qmrestore pve1 failed'], 'CONVERTED'],
  [['vztemplate pve2', 'vzmigrate pve2'], 'CONVERTED'],
  [['vztemplate', 'vzmigrate', 'vzrestore pve3', 'vzmigrate pve3'], 'RESTORED'],
  [['qmtemplate', 'qmigrate'], 'UNKNOWN'],
  [['qmtemplate pve2'], 'UNKNOWN'],
])('after the tasks %j, the history of a template on pve1 is %s', (lines, expected) => {
  expect(decideHistory({ node: 'pve1', tasks: parseTasks(lines), isComplete: true })).toBe(expected);
});

test('the history is unknown if the guest can have been on a node that is off', () => {
  const tasks = parseTasks(['qmtemplate pve2', 'qmigrate pve2']);
  expect(decideHistory({ node: 'pve1', tasks, isComplete: false })).toBe('UNKNOWN');
});
