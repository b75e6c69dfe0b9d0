import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { classifyExitStatus } from '../../../src/proxmox/error-classification.ts';
import { findFailureReason } from '../../../src/proxmox/tasks/failure-reason.ts';
import { recorded } from '../support/recorded.ts';

const stamp = '2026-11-27 20:26:33';
const noPool =
  "storage migration for 'local-lvm:vm-100-disk-0' to storage 'local-lvm' failed - no such logical volume pve/data";
const noPipe =
  "storage migration for 'local-lvm:vm-100-disk-0' to storage 'local-lvm' failed - command 'set -o pipefail && pvesm export local-lvm:vm-100-disk-0 raw+size - -with-snapshots 0 | /usr/bin/ssh -e none root@10.99.0.12 -- pvesm import' failed: exit code 255";
const scan = "Problem found while scanning volumes - can't migrate VM - check log";
const copyFailed = "clone failed: copy failed: command '/usr/bin/qemu-img convert -p -n' failed: exit code 1";

const quota =
  'cannot receive new filesystem stream: destination rpool/data/vm-90013-disk-0 space quota exceeded.';
const startFailed = 'start failed: QEMU exited with code 1';

/** Returns the recorded log of a failed ZFS migration, with `cause` in place of the line about the quota. */
function buildZfsLog(...cause: string[]): string[] {
  const failed =
    "storage migration for 'local-zfs:vm-90013-disk-0' to storage 'local-zfs' failed - command 'set -o pipefail && pvesm export local-zfs:vm-90013-disk-0 zfs - -with-snapshots 0 -snapshot __migration__ | /usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=pve1' -o 'UserKnownHostsFile=/etc/pve/nodes/pve1/ssh_known_hosts' -o 'GlobalKnownHostsFile=none' root@10.77.0.11 -- pvesm import local-zfs:vm-90013-disk-0 zfs - -with-snapshots 0 -snapshot __migration__ -delete-snapshot __migration__ -allow-rename 1' failed: exit code 1";
  return [
    "2026-12-26 06:24:03 starting migration of VM 90013 to node 'pve1' (10.77.0.11)",
    "2026-12-26 06:24:04 found local disk 'local-zfs:vm-90013-disk-0' (attached)",
    '2026-12-26 06:24:04 copying local disk images',
    '2026-12-26 06:24:06 full send of rpool/data/vm-90013-disk-0@__migration__ estimated size is 5.10M',
    '2026-12-26 06:24:06 total estimated size is 5.10M',
    '2026-12-26 06:24:07 TIME        SENT   SNAPSHOT rpool/data/vm-90013-disk-0@__migration__',
    '2026-12-26 06:24:08 06:24:08   2.12M   rpool/data/vm-90013-disk-0@__migration__',
    '2026-12-26 06:24:09 06:24:09   3.11M   rpool/data/vm-90013-disk-0@__migration__',
    ...cause.map((line) => `2026-12-26 06:24:09 ${line}`),
    "2026-12-26 06:24:10 cannot open 'rpool/data/vm-90013-disk-0': dataset does not exist",
    "2026-12-26 06:24:10 command 'zfs recv -F -x encryption -- rpool/data/vm-90013-disk-0' failed: exit code 1",
    'send/receive failed, cleaning up snapshot(s)..',
    `2026-12-26 06:24:12 ERROR: ${failed}`,
    '2026-12-26 06:24:12 aborting phase 1 - cleanup resources',
    `2026-12-26 06:24:12 ERROR: migration aborted (duration 00:00:10): ${failed}`,
    'TASK ERROR: migration aborted',
  ];
}

const imageCleanup = "disk image '/mnt/data/images/100/vm-100-disk-0.qcow2' does not exist";

test.each([
  ['a migration', '', noPipe],
  [
    'an insecure migration',
    '[pve2] ',
    noPipe.replace('command', 'failed to run insecure migration: command'),
  ],
  ['a transfer to another cluster', 'disk-import: ', 'disk import failed - see log above'],
])('the reason why %s cannot create its image is the line after the cleanup', (_kind, prefix, error) => {
  for (const cause of ['Read-only file system', 'No space left on device', 'Structure needs cleaning']) {
    const line = `${prefix}mkdir /mnt/data/images/100: ${cause}`;
    const log = [
      'copying local disk images',
      prefix + imageCleanup,
      "command 'dd 'if=/var/lib/vz/images/100/vm-100-disk-0.qcow2' 'bs=4k'' failed: got signal 13",
      `${line} at /usr/share/perl5/PVE/Storage/Plugin.pm line 1044.`,
      `ERROR: ${error}`,
      'aborting phase 1 - cleanup resources',
      `ERROR: migration aborted (duration 00:00:02): ${error}`,
    ].map((text) => `${stamp} ${text}`);
    expect(findFailureReason('migration aborted', log)).toBe(line);
  }
});

test('a read-only file system is a cause without a cleanup line too', () => {
  const cause = 'mkdir /mnt/data/images/100: Read-only file system';
  expect(findFailureReason('migration aborted', [cause, `ERROR: ${noPipe}`])).toBe(cause);
});

/** Exit status, log, expected reason and code. Cases are recorded or taken from user reports. */
const cases: Readonly<Record<string, readonly [string, readonly string[], string, string]>> = {
  'a storage whose thin pool is gone': [
    'migration aborted',
    [
      `${stamp} starting migration of VM 100 to node 'pve2' (10.99.0.12)`,
      `${stamp} found local disk 'local-lvm:vm-100-disk-0' (attached)`,
      `${stamp} ERROR: ${noPool}`,
      `${stamp} aborting phase 1 - cleanup resources`,
      `${stamp} ERROR: migration aborted (duration 00:00:03): ${noPool}`,
      'TASK ERROR: migration aborted',
    ],
    noPool,
    'STORAGE_UNAVAILABLE',
  ],
  'a full storage in the target cluster': [
    "disk-import: command 'dd 'of=/srv/vault/images/102/vm-102-disk-0.raw' 'conv=sparse' 'bs=64k'' failed: exit code 1",
    [
      `${stamp} disk-import: dd: error writing '/srv/vault/images/102/vm-102-disk-0.raw': No space left on device`,
      `${stamp} disk-import: 738+1546 records in`,
      `${stamp} ERROR: disk-import: command 'dd 'of=/srv/vault/images/102/vm-102-disk-0.raw'' failed: exit code 1`,
      `${stamp} aborting phase 1 - cleanup resources`,
    ],
    "disk-import: dd: error writing '/srv/vault/images/102/vm-102-disk-0.raw': No space left on device",
    'STORAGE_FULL',
  ],
  'a broken pipe surrounded by warnings and cleanup output': [
    'migration aborted',
    [
      'perl: warning: Setting locale failed.',
      '  WARNING: You have not turned on protection against thin pools running out of space.',
      '  no such logical volume pve/data',
      "command 'dd if=/dev/pve/vm-100-disk-0 bs=64k status=progress' failed: got signal 13",
      'send/receive failed, cleaning up snapshot(s)..',
      `${stamp} ERROR: ${noPipe}`,
      `${stamp} aborting phase 1 - cleanup resources`,
      `${stamp} ERROR: found stale volume copy 'local-lvm:vm-100-disk-0' on node 'pve2'`,
      `${stamp} ERROR: migration aborted (duration 00:00:03): ${noPipe}`,
      'TASK ERROR: migration aborted',
    ],
    'no such logical volume pve/data',
    'STORAGE_UNAVAILABLE',
  ],
  'a disk that cannot be migrated (recorded)': [
    'migration aborted',
    [
      "2026-11-22 21:14:01 found local disk 'local:9000/base-9000-disk-0.qcow2' (attached)",
      "2026-11-22 21:14:01 can't migrate local disk 'local:9000/base-9000-disk-0.qcow2': referenced by linked clone(s)",
      `2026-11-22 21:14:01 ERROR: ${scan}`,
      '2026-11-22 21:14:01 aborting phase 1 - cleanup resources',
      `2026-11-22 21:14:01 ERROR: migration aborted (duration 00:00:01): ${scan}`,
      'TASK ERROR: migration aborted',
    ],
    "can't migrate local disk 'local:9000/base-9000-disk-0.qcow2': referenced by linked clone(s)",
    'BASE_IN_USE',
  ],
  'a parameter error explained on the next line (recorded)': [
    'migration aborted',
    [
      '2026-11-27 20:26:19 ERROR: migration aborted (duration 00:00:00): 400 Parameter verification failed.',
      "2026-11-27 20:26:19 ERROR: vmid: unable to create empty VM config - VM 500 already exists on node 'pve3'",
      'TASK ERROR: migration aborted',
    ],
    "vmid: unable to create empty VM config - VM 500 already exists on node 'pve3'",
    'VMID_TAKEN',
  ],
  'a tunnel command that contains a configuration (recorded)': [
    'migration aborted',
    [
      String.raw`2026-11-27 20:27:42 ERROR: error - tunnel command '{"conf":"boot: order=scsi0\nname: x'dup\n","cmd":"config"}' failed - failed to handle 'config' command - 403 Permission check failed (/vms/505, VM.Config.Network)`,
      'TASK ERROR: migration aborted',
    ],
    'error - 403 Permission check failed (/vms/505, VM.Config.Network)',
    'FORBIDDEN',
  ],
  'a full storage logged before the command failure (recorded)': [
    copyFailed,
    ['qemu-img: error while writing at byte 0: No space left on device', `TASK ERROR: ${copyFailed}`],
    'qemu-img: error while writing at byte 0: No space left on device',
    'STORAGE_FULL',
  ],
  'an I/O error after a harmless space warning': [
    copyFailed,
    [
      '  WARNING: You have not turned on protection against thin pools running out of space.',
      'qemu-img: error while writing at byte 0: Input/output error',
    ],
    'qemu-img: error while writing at byte 0: Input/output error',
    'TASK_FAILED',
  ],
  'a full volume group': [
    `clone failed: lvcreate 'pve/vm-100-disk-0' error:   Volume group "pve" has insufficient free space (10 extents): 20 required.`,
    [],
    `clone failed: lvcreate 'pve/vm-100-disk-0' error: Volume group "pve" has insufficient free space (10 extents): 20 required.`,
    'STORAGE_FULL',
  ],
  'a thin pool at its threshold': [
    "clone failed: lvcreate 'pve/vm-100-disk-0' error: Cannot create new thin volume, free space in thin pool pve/data reached threshold.",
    [],
    "clone failed: lvcreate 'pve/vm-100-disk-0' error: Cannot create new thin volume, free space in thin pool pve/data reached threshold.",
    'STORAGE_FULL',
  ],
  'a migration that failed late, after the guest had moved': [
    'migration problems',
    [
      `${stamp} ERROR: removing local copy of 'local:100/vm-100-disk-0.qcow2' failed - unable to unlink`,
      `${stamp} ERROR: migration finished with problems (duration 00:00:09)`,
      'TASK ERROR: migration problems',
    ],
    "removing local copy of 'local:100/vm-100-disk-0.qcow2' failed - unable to unlink",
    'MIGRATION_PROBLEMS',
  ],
  'a command that failed without explanation': [
    copyFailed,
    ['create full clone of drive scsi0 (local:9000/base-9000-disk-0.qcow2)', `TASK ERROR: ${copyFailed}`],
    copyFailed,
    'TASK_FAILED',
  ],
  'a killed worker with unrelated log output': [
    'unexpected status',
    ['create full clone', "can't tell why this line is here", 'transferred 61.4 MiB of 1.0 GiB (6.00%)'],
    'unexpected status',
    'TASK_UNEXPECTED',
  ],
  'a specific exit status that overrides the log': [
    "can't lock file '/var/lock/qemu-server/lock-170.conf' - got timeout",
    ['trying to acquire lock...', 'ERROR: something else'],
    "can't lock file '/var/lock/qemu-server/lock-170.conf' - got timeout",
    'LOCK_TIMEOUT',
  ],
  'a ZFS quota followed by the error of the cleanup (recorded)': [
    'migration aborted',
    buildZfsLog(quota),
    quota,
    'STORAGE_FULL',
  ],
  'a CPU type that the host cannot run': [
    startFailed,
    [
      "kvm: warning: host doesn't support requested feature: CPUID.07H:EBX.avx2 [bit 5]",
      "kvm: Host doesn't support requested features",
      `TASK ERROR: ${startFailed}`,
    ],
    "kvm: Host doesn't support requested features",
    'TASK_FAILED',
  ],
  'a missing bridge followed by the error of QEMU': [
    startFailed,
    [
      "bridge 'vmbr1' does not exist",
      'kvm: -netdev type=tap,id=net0: network script /usr/libexec/qemu-server/pve-bridge failed with status 512',
    ],
    "bridge 'vmbr1' does not exist",
    'TASK_FAILED',
  ],
  'a start that failed without explanation': [startFailed, [], startFailed, 'TASK_FAILED'],
  'an empty log': ['migration aborted', [], 'migration aborted', 'MIGRATION_ABORTED'],
};

test.each(Object.entries(cases))(
  'the failure reason and error code of a task are identified from %s',
  (_name, [exitStatus, log, reason, code]) => {
    expect(findFailureReason(exitStatus, log)).toBe(reason);
    expect(classifyExitStatus(exitStatus, log).code).toBe(code);
  },
);

test.each([
  [[]],
  [['cannot receive: failed to read from stream']],
  [['cannot receive new filesystem stream: checksum mismatch or incomplete stream']],
  [["invalid option 'U'", 'cannot receive: failed to read from stream']],
])('a ZFS migration that fails on the sending side with %j is retryable', (cause) => {
  const log = buildZfsLog(...cause);
  expect(findFailureReason('migration aborted', log)).toContain(cause[0] ?? 'pvesm export');
  expect(classifyExitStatus('migration aborted', log)).toEqual({
    code: 'MIGRATION_ABORTED',
    retryable: 'safe',
  });
});

test('findFailureReason strips progress output, control characters and Perl source locations', () => {
  const line =
    '7446528 bytes (7.4 MB, 7.1 MiB) copied, 1 s, 7.4 MB/s11640832 bytes (12 MB, 11 MiB) copied, 2 s, 5.8 MB/s\u001B[31mdd: error writing: Input/output error at /usr/share/perl5/PVE/Tools.pm line 117, <GEN3929> line 4.';
  expect(findFailureReason('migration aborted', [line])).toBe('[31mdd: error writing: Input/output error');
});

const recordedFailures = recorded.flatMap(({ note, response }) => {
  const body = z.object({ data: z.array(z.object({ t: z.string() })) }).safeParse(response.body);
  const log = body.success ? body.data.data.map(({ t }) => t) : [];
  const end = /^TASK ERROR: (.*)$/.exec(log.at(-1) ?? '')?.[1];
  return end === undefined ? [] : [{ note, log, end }];
});

test.each(recordedFailures)(
  'findFailureReason extracts a specific reason from the recorded task log $note',
  ({ log, end }) => {
    const reason = findFailureReason(end, log);
    expect(reason).not.toMatch(
      /^migration aborted|check log|exit code \d+$|^\d{4}-|TASK ERROR|ERROR:|line \d+\.$/,
    );
    expect(reason).not.toBe('');
  },
);

const noise = fc.constantFrom(
  '',
  'transferred 61.4 MiB of 1.0 GiB (6.00%)',
  '4176+0 records out',
  '17104896 bytes (17 MB, 16 MiB) copied, 0.207761 s, 82.3 MB/s',
  '  WARNING: You have not turned on protection against thin pools running out of space.',
  'perl: warning: Falling back to the standard locale ("C").',
  'trying to acquire lock...',
);

test('findFailureReason ignores progress and warning lines anywhere in the log', async () => {
  const known = fc.constantFrom(...Object.values(cases));
  const added = fc.array(fc.tuple(fc.nat(20), noise), { maxLength: 10 });
  await fc.assert(
    fc.property(known, added, ([exitStatus, log, reason], lines) => {
      const more = lines.reduce(
        (list, [at, line]) => list.toSpliced(at % (list.length + 1), 0, line),
        [...log],
      );
      expect(findFailureReason(exitStatus, more)).toBe(reason);
    }),
  );
});

test('findFailureReason always returns a single non-empty line from the exit status or log', async () => {
  const line = fc.oneof(
    noise,
    fc.string(),
    fc.string().map((text) => `${stamp} ERROR: ${text}`),
  );
  await fc.assert(
    fc.property(fc.constantFrom('migration aborted', copyFailed), fc.array(line), (exitStatus, log) => {
      const reason = findFailureReason(exitStatus, log);
      const normal = (text: string) => text.replaceAll(/[\s\p{Cc}]+/gu, '');
      expect([exitStatus, ...log].map(normal).some((input) => input.includes(normal(reason)))).toBe(true);
      expect(reason).not.toMatch(/\p{Cc}/u);
      expect(reason).not.toBe('');
    }),
  );
});
