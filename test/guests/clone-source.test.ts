import { expect, it } from 'vitest';
import { listForeignChanges } from '../../src/guests/clone-source.ts';

const own = (type: string, startTime: number) => ({ type, startTime, user: 'hub@pve' });
const other = (type: string, startTime: number) => ({ type, startTime, user: 'root@pam' });

it.each([
  ['no tasks', [], false],
  ['clones and backups', [own('qmtemplate', 100), other('qmclone', 200), other('vzdump', 300)], false],
  ['a change after the conversion', [own('qmtemplate', 100), other('qmconfig', 100)], true],
  ['a change to an earlier guest', [other('qmconfig', 50), own('qmtemplate', 100)], false],
  ['a second conversion', [own('qmtemplate', 100), other('qmtemplate', 200)], true],
  ['the tunnel that created a link copy', [other('qmtunnel', 100), own('qmtemplate', 100)], false],
  ['a later tunnel', [own('qmtemplate', 100), other('qmtunnel', 200)], true],
  ['a legacy replica', [other('qmconfig', 100), other('qmtemplate', 100)], false],
  ['a changed legacy replica', [other('qmtemplate', 100), other('qmconfig', 200)], true],
  ['a conversion after the copy was recorded', [other('qmtemplate', 100), other('qmtemplate', 2000)], true],
])('listForeignChanges judges %s', (_title, tasks, expected) => {
  expect(listForeignChanges(tasks, { account: 'hub@pve!token', recordedAt: 1_000_000 })).toHaveLength(
    expected ? 1 : 0,
  );
});
