import { expect, test } from 'vitest';
import { executeSequence, shrinkSequence } from './sequence.ts';

// `npm run fault -- --people` generates further sequences.
test.each([
  ['a revoked build is not served after a rename', 'revoke:2 rename:2 scan'],
  ['a revoked build with a namesake survives a lost database', 'revoke:2 reuse-name:2 run lose-database'],
  ['a class is not cloned from a guest with a forged marker', 'forge-marker replay-marker deploy-class'],
  ['changed settings reach every node despite a crash', 'edit-original:2 edit-copy crash:20'],
  ['a copy into a full thin pool is not served', 'fill-pool:0 fill-pool:3 fill-pool:4 fill-pool:5'],
  ['a crash on ZFS leaves nothing behind', 'zfs build crash:20 run'],
  ['a lost database and a mistyped rule delete nothing', 'lose-database mistype-rules:1 run wait'],
  ['UEFI templates keep their builds after a migration and a rescan', 'migrate-original run rescan rescan:1'],
  ['a version that exists only in the link target is not READY', 'delete-original:2'],
  ['the printed remedies neither serve nor delete a customized clone', 'customize-clone run-remedies run'],
  ['a restored copy is deleted only after its replacement exists', 'edit-copy:55 run-remedies'],
  ['a channel on a revoked version is a problem', 'revoke scan'],
  ['the printed rollback serves the previous build', 'zfs promote:1 run revoke:1 run run-remedies'],
  ['a rollback to a retired version reports missing replicas', 'promote:1 run revoke:1 run-remedies'],
  ['a removal is no longer reported when its version is back', 'operator-revoke:2 run unrevoke scan'],
  ['a link copy is no longer reported after its repair', 'edit-original:2 run'],
  ['a stale lock on one node explains the missing copy on another', 'disrupt-source:52'],
  ['replication continues after root removes a reported stale lock', 'disrupt-source:28'],
  [
    'a template that is renamed or tagged into the policy is pending after a scan',
    'stage-build:0 stage-build:2',
  ],
  ['a blocked copy neither holds latest back nor outlives its cause', 'zfs block-node:0 block-node:2'],
  [
    'a failed copy of an old version matters where its successor has not arrived',
    'block-node:7 fill-pool:25',
  ],
  ['a new firewall reaches every node and link', 'edit-firewall:2 scan run'],
  ['a scan withdraws the link copies of an edited original', 'edit-original:2 scan'],
  ['the alias survives a namesake, a schedule and an outage', 'add-namesake change-policy:1 node-outage:6'],
  [
    'a cancelled run and a request for one template leave nothing behind',
    'cancel-run:12 request-one leave-alone',
  ],
  ['an everyday workflow works after a lost database', 'zfs lose-database workflow:1'],
  ["another pool's template under our VMID and name costs no image", 'accident:4'],
  ['a build beside a template with linked clones gets its name', 'zfs share-name:0'],
  ['the printed remedies recover deleted originals', 'delete-original:3 delete-original:2 run-remedies run'],
  ['an original whose VMID is reused is recovered under another', 'reuse-vmid:15 run-remedies:17'],
  ['a rebuild leaves a previous image', 'rebuild:3 run wait run'],
  ["the rebuild of a family's version leaves a previous image", 'rebuild:2 run wait run'],
  [
    'a node behind a link keeps its copy until a promoted rebuild has arrived',
    'zfs forge-marker:38 rename:33 add-namesake:33 restore-original:40 crash:41',
  ],
  [
    'moved copies stay in service, also when they move back',
    'move-node-disks:5 move-node-disks:4 rebuild:3 run',
  ],
  [
    'moved link copies and class bases survive a lost database',
    'zfs deploy-class move-node-disks:2 move-node-disks:9 lose-database',
  ],
  [
    'the printed command deletes a revoked original whose disks were moved',
    'zfs operator-revoke:6 move-original-disks:24',
  ],
  ['a channel stays usable when the disks of its original are moved', 'move-original-disks:9'],
  [
    'an error names the moved original of a channel that its node cannot clone',
    'zfs build run run move-original-disks:0 run',
  ],
  ['a link follows a rename', 'source-build:ubuntu source-build:web source-rename:web:ubuntu'],
  ['a link reports a template that was copied by hand', 'source-build-and-copy:ubuntu source-build:ubuntu'],
  [
    "a rebuild in the source leaves the name to the target's template",
    'source-build:ubuntu target-build:ubuntu source-build:ubuntu',
  ],
  [
    "a rename in the source spares the last replica of the target's template",
    'target-build:db source-build:web target-delete:db source-rename:web:db',
  ],
])('%s', async (_title, sequence) => {
  expect(await executeSequence(sequence.split(' '))).toEqual({ violations: [], converged: true });
});

test('the campaign loses, edits and deletes a replica while that replica is cloned', async () => {
  const lines: string[] = [];
  const sequence = ['disrupt-source:4', 'disrupt-source:5', 'disrupt-source:6'];
  const report = await executeSequence(sequence, (line) => lines.push(line));
  expect(report).toEqual({ violations: [], converged: true });
  // The action does nothing if no replica becomes a source.
  const changes = lines.flatMap((line) => /(\w+) the source \d+ on pve/.exec(line)?.[1] ?? []);
  expect(changes).toEqual(['lose', 'edit', 'delete']);
});

test('minimizing a failing test scenario keeps only the actions that cause the failure', async () => {
  const shrunk = await shrinkSequence(['build', 'revoke', 'run', 'wait', 'rename', 'scan'], (candidate) =>
    Promise.resolve(candidate.includes('revoke') && candidate.includes('rename')),
  );
  expect(shrunk).toEqual(['revoke', 'rename']);
});
