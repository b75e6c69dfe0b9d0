import { describe, expect, it } from 'vitest';
import { checkClocks } from '../../../../src/features/doctor/checks/clocks.ts';
import { checkReplicaNames, checkVmids } from '../../../../src/features/doctor/checks/replicas.ts';
import { checkStorages } from '../../../../src/features/doctor/checks/storages.ts';
import { checkCertificate } from '../../../../src/features/doctor/diagnosis.ts';
import { replicationPolicySchema } from '../../../../src/features/placements/policy/policy.ts';

function storage(
  name: string,
  type: string,
  more: { content?: string[]; nodes?: string[]; disabled?: boolean } = {},
) {
  return { storage: name, type, content: ['images'], shared: false, disabled: false, ...more };
}

describe('checkClocks', () => {
  it.each([
    [0, 'OK'],
    [-5, 'OK'],
    [6, 'WARNING'],
    [-61, 'ERROR'],
  ])('gives a clock skew of %d seconds the status "%s"', (ahead, severity) => {
    expect(checkClocks(new Map([['pve1', { ahead }]]))[0]?.severity).toBe(severity);
  });

  it('reports the affected node and whether its clock is ahead or behind', () => {
    const times = new Map([
      ['pve1', { ahead: -90, speed: 1 }],
      ['pve2', undefined],
    ]);
    expect(checkClocks(times).map((check) => check.message)).toEqual([
      "pve1 is 90 s behind this host; if this host's clock is right, synchronize the node's",
      'cannot read the clock of node pve2',
    ]);
  });

  it('does not report clock skew for a simulated cluster whose clock runs faster than real time', () => {
    expect(checkClocks(new Map([['pve1', { ahead: 5000, speed: 50 }]]))).toMatchObject([
      {
        severity: 'OK',
        subject: 'time',
        message: 'the clock of pve1 runs at 50 times normal speed, which indicates a simulator',
      },
    ]);
    expect(checkClocks(new Map([['pve1', { ahead: 5000, speed: 1.5 }]]))[0]?.severity).toBe('ERROR');
  });
});

describe('checkCertificate', () => {
  const now = Date.parse('2026-12-21T12:00:00Z');
  const pinned = { id: 'lab', tls: { mode: 'fingerprint', sha256: 'AB' } } as const;
  it.each([
    ['2028-12-20', 'OK', /^valid until 2028-12-20$/],
    ['2027-01-03', 'WARNING', /^expires on 2027-01-03: /],
    ['2026-12-20', 'WARNING', /^expired on 2026-12-20: /],
  ])('gives a certificate that expires on %s the status "%s"', (day, severity, message) => {
    const [check] = checkCertificate(pinned, { end: Date.parse(day), now });
    expect(check).toMatchObject({ severity, message: expect.stringMatching(message) });
    expect(check?.commands.length).toBe(severity === 'OK' ? 0 : 1);
  });

  it('skips the check if the expiry date is unknown', () => {
    expect(checkCertificate(pinned, { end: undefined, now })).toEqual([]);
  });
});

describe('checkStorages', () => {
  it('passes if every node has a storage for disk images', () => {
    const definitions = [storage('local', 'dir', { content: ['iso'] }), storage('tank', 'nfs')];
    expect(checkStorages(definitions, ['pve1'])).toEqual([
      { severity: 'OK', subject: 'storages', message: 'available for disk images: tank', commands: [] },
    ]);
  });

  it('reports a missing privilege if no storage is visible', () => {
    expect(checkStorages([], ['pve1'])).toMatchObject([
      {
        severity: 'ERROR',
        subject: 'storages',
        message: 'no storage is visible: Datastore.Audit is missing on /storage',
      },
    ]);
  });

  it('warns about storage without linked clone support', () => {
    expect(checkStorages([storage('thick', 'lvm')], ['pve1'])).toMatchObject([
      {
        severity: 'WARNING',
        message: 'thick (lvm) does not support linked clones: templates stored there allow only full clones',
      },
    ]);
  });

  it('fails if a node has no storage for disk images', () => {
    const definitions = [
      storage('one', 'dir', { nodes: ['pve1'] }),
      storage('off', 'dir', { disabled: true }),
      storage('local', 'dir', { content: ['iso', 'backup'] }),
    ];
    expect(checkStorages(definitions, ['pve1', 'pve2'])).toMatchObject([
      {
        severity: 'ERROR',
        message: expect.stringContaining('pve2 has no visible storage for disk images'),
        commands: ['pvesm set local --content iso,backup,images'],
      },
    ]);
  });

  it('does not suggest a storage that cannot hold disk images', () => {
    const definitions = [storage('backups', 'pbs', { content: ['backup'] })];
    expect(checkStorages(definitions, ['pve1'])[0]?.commands).toEqual([]);
  });
});

describe('checkVmids', () => {
  it.each([
    [{ first: 100, last: 199 }, [100, 101, 500], 'OK', '98 VMIDs in the range 100-199 are free'],
    [
      { first: 100, last: 149 },
      [100],
      'WARNING',
      'only 49 VMIDs in the range 100-149 are free: widen vmidRange in the clusters file',
    ],
    [{ first: 100, last: 101 }, [100, 101], 'ERROR', /^all VMIDs in the range 100-101 are in use/],
  ])(
    'checks the VMID range %j when VMIDs %j are in use (expected status: %s)',
    (range, taken, severity, message) => {
      expect(checkVmids(range, taken)).toMatchObject({ severity, message: expect.stringMatching(message) });
    },
  );
});

describe('checkReplicaNames', () => {
  const policy = replicationPolicySchema.parse({});

  it('passes for valid names', () => {
    expect(checkReplicaNames(policy, [{ name: 'debian-12', vmid: 100 }], 'pve1').severity).toBe('OK');
  });

  it('shows how an invalid name will be adjusted', () => {
    const check = checkReplicaNames(policy, [{ name: 'x'.repeat(63), vmid: 100 }], 'pve1');
    expect(check.severity).toBe('WARNING');
    expect(check.message).toContain(`becomes ${'x'.repeat(55)}-replica`);
  });
});
