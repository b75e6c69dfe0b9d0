import { expect, test } from 'vitest';
import { listImages, type NameRecords } from '../../../../src/features/clones/plan/images.ts';
import { judgeOldVolume } from '../../../../src/features/clones/plan/old-volumes.ts';
import { reportClones } from '../../../../src/features/clones/plan/report.ts';
import { formatMarker, type Marker } from '../../../../src/inventory/lineage/marker.ts';
import { formatProfile, readProfile } from '../../../../src/inventory/lineage/profile.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import type { GuestConfig } from '../../../../src/proxmox/endpoints/guest-config.ts';
import { parseDisks } from '../../../../src/proxmox/guests/disks.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const [now, old, other] = ['a'.repeat(16), 'b'.repeat(16), 'c'.repeat(16)];
const row = (vmid: number, more: Partial<TemplateRow> = {}) =>
  templateRow({ id: vmid, vmid, name: 'noble', buildId: now, builtAt: new Date(5000), ...more });
const copy = { name: 'noble-replica', isReplica: true, sourceVmid: 900 };
const original = row(900);
const replica = row(901, copy);
const previous = row(902, { ...copy, state: 'PREVIOUS', sourceVmid: null, buildId: old });
const rows = [original, replica, previous];
const names: NameRecords = { displaced: [], families: [], builds: [], findFamily: () => undefined };

function guest(vmid: number, more: Partial<GuestConfig> = {}) {
  const config = {
    template: false,
    tags: [],
    digest: '',
    protection: false,
    disks: [],
    options: {},
    ...more,
  };
  return { kind: 'qemu', vmid, node: 'pve1', status: 'stopped', config } as const;
}

const linkedTo = (vmid: number) => ({ disks: parseDisks({ scsi0: `s:base-${vmid}-disk-0/vm-1-disk-0` }) });

function marked(generation: string, marker: Partial<Marker> = {}) {
  return {
    description: formatMarker({ kind: 'replica', vmid: 901, source: 900, generation, token: 't', ...marker }),
  };
}

function report(recorded: TemplateRow[], ...guests: ReturnType<typeof guest>[]) {
  const reading = {
    readAt: new Date(0),
    guests,
    storages: [],
    offlineNodes: [],
    seesAllGuests: true,
    histories: new Map(),
  };
  const { images, possiblyRelated, isComplete } = reportClones(
    listImages(900, recorded, names),
    recorded,
    reading,
  );
  const lines = [...images, { kind: 'none', clones: possiblyRelated }].flatMap(({ kind, clones }) =>
    clones.map(({ vmid, evidence }) => `${kind} ${vmid} ${evidence}`),
  );
  return isComplete ? lines : [...lines, 'incomplete'];
}

test.each([900, 901, 903, 904, 905])('template %i leads to the images of its name and pool', (vmid) => {
  const all = [
    ...rows,
    row(903, { buildId: 'displaced' }),
    row(904, { ...copy, state: 'OUTDATED', buildId: 'outdated' }),
    row(905, { state: 'MISSING', buildId: 'deleted' }),
    row(906, { pool: 'other', buildId: 'other pool' }),
    row(907, { name: 'jammy', buildId: 'other name' }),
    row(908, { ...copy, name: 'focal-replica', state: 'ORPHANED', buildId: 'former owner of 900' }),
  ];
  expect(
    listImages(vmid, all, { ...names, displaced: [903] }).map(
      ({ kind, template }) => `${kind} ${template.vmid}`,
    ),
  ).toEqual(['CURRENT 900', 'DISPLACED 903', 'PREVIOUS 902', 'OUTDATED 904', 'DELETED 905']);
});

test('a previous image leads to the current one', () => {
  expect(listImages(902, rows, names).map(({ kind }) => kind)).toEqual(['CURRENT', 'PREVIOUS']);
});

test.each([910, 911, 912, 913, 914])('template %i leads to every image of its family', (vmid) => {
  const all = [
    original,
    row(910, { name: 'web-4', buildId: 'latest', versionId: 4 }),
    row(911, { name: 'web-3', buildId: 'retired', versionId: 3, pool: 'archive' }),
    row(912, { name: 'web-4', buildId: 'displaced' }),
    row(913, { ...copy, name: 'web-2-replica', buildId: 'previous', state: 'PREVIOUS' }),
    row(914, { name: 'renamed', buildId: 'built', state: 'MISSING' }),
    row(915, { name: 'web-4-test', buildId: 'refused by the family' }),
    row(916, { name: 'mail-1', buildId: 'mail' }),
  ];
  const versions = [3, 4].map((id) => ({ id, name: `${id}`, isRetired: id === 3, isRevoked: false }));
  const channels = [{ name: 'latest', versionId: 4, previous: null }];
  const images = listImages(vmid, all, {
    displaced: [912],
    families: [{ id: 1, name: 'web', dormant: false, aliases: {}, versions, channels }],
    builds: [
      { buildId: 'built', family: 'web' },
      { buildId: 'mail', family: 'mail' },
    ],
    findFamily: ({ name }) =>
      name.startsWith('web-') ? { family: 'web', version: name, hasRetention: false } : undefined,
  });
  expect(images.map(({ kind, template }) => `${kind} ${template.vmid}`)).toEqual([
    'CURRENT 910',
    'OTHER_VERSION 911',
    'DISPLACED 912',
    'PREVIOUS 913',
    'DELETED 914',
  ]);
});

test('a creation time that only one image has chooses it, without proof', () => {
  const recorded = [original, replica, { ...previous, builtAt: new Date(4000) }];
  const guests = [guest(100, { createdAt: 5 }), guest(101, { createdAt: 4 }), guest(102, { createdAt: 3 })];
  expect(report(recorded, ...guests)).toEqual(['CURRENT 100 POSSIBLE', 'PREVIOUS 101 POSSIBLE']);
});

const previousProfile = formatProfile({ ...readProfile(original), generation: old });

test.each([
  ['a previous image', rows],
  ['another name', [original, row(903, { name: 'jammy', buildId: other })]],
  ['a deleted template', [original, row(903, { name: 'jammy', buildId: other, state: 'MISSING' })]],
  ["the VMID's earlier build", [row(900, { previousProfile })]],
  ['a replaced disk', [row(900, { discoveredAt: new Date(1000), reopenedAt: new Date(3000) })]],
])('a creation time that is shared with %s chooses no image', (_title, recorded) => {
  expect(report(recorded, guest(100, { createdAt: 5 }))).toEqual(['none 100 POSSIBLE']);
});

test("a marker counts for its build, whoever has the replica's VMID now", () => {
  const guests = [guest(100, marked(old)), guest(101, marked(now, { vmid: 999 })), guest(102, marked(other))];
  expect(report(rows, ...guests)).toEqual(['CURRENT 101 DESCENDANT', 'PREVIOUS 100 DESCENDANT']);
});

test('neither a shared build nor a creation time chooses an image, but a base volume does', () => {
  const guests = [guest(100, marked(now)), guest(101, { createdAt: 5 }), guest(102, linkedTo(902))];
  expect(report([original, { ...previous, buildId: now }], ...guests)).toEqual([
    'PREVIOUS 102 LINKED',
    'none 100 POSSIBLE',
    'none 101 POSSIBLE',
  ]);
});

test('after a change in place, only the copies made since then lead to the current image', () => {
  const reopened = row(900, { discoveredAt: new Date(1000), reopenedAt: new Date(3000) });
  const guests = [
    guest(901, { template: true, ...marked(now) }),
    guest(100, marked(now)),
    guest(101, marked(now, { token: 'deleted' })),
  ];
  expect(report([reopened, replica], ...guests)).toEqual(['CURRENT 100 DESCENDANT', 'none 101 POSSIBLE']);
  const rebuilt = { ...reopened, discoveredAt: new Date(3000) };
  expect(report([rebuilt, replica], ...guests)).toContain('CURRENT 101 DESCENDANT');
  const base = row(700, { ...copy, isClassTemplate: true, copiedAt: new Date(2000) });
  expect(report([reopened, base], guest(102, linkedTo(700)))).toEqual(['CLASS_BASE 102 LINKED']);
});

test('a marker that a newer original has inherited chooses no image', () => {
  const successor = guest(900, { template: true, ...marked(old) });
  expect(report(rows, successor, guest(100, marked(old)), guest(101, marked(old, { vmid: 902 })))).toEqual([
    'PREVIOUS 101 DESCENDANT',
    'none 100 POSSIBLE',
  ]);
});

test('a student belongs to the image of the class base', () => {
  const base = row(700, { ...copy, isClassTemplate: true, buildId: old, generation: other });
  const student = guest(100, marked(other, { kind: 'student', vmid: 100, source: 700 }));
  expect(report([...rows, base], student, guest(101, linkedTo(700)))).toEqual([
    'PREVIOUS 100 DESCENDANT',
    'PREVIOUS 101 LINKED',
  ]);
});

test('our templates and unfinished replicas are omitted, but guests that inherited a marker are not', () => {
  const ours = [
    guest(900, { template: true, createdAt: 5 }),
    guest(901, { template: true, ...marked(now) }),
    guest(910, marked(now, { vmid: 910 })),
  ];
  const converted = guest(100, { template: true, ...marked(now) });
  const atFormerVmid = guest(911, marked(now, { vmid: 911, guest: other }));
  expect(report(rows, ...ours, converted, atFormerVmid)).toEqual([
    'CURRENT 100 DESCENDANT',
    'CURRENT 911 DESCENDANT',
  ]);
});

test('an original that is linked to an older image is listed', () => {
  expect(report(rows, guest(900, { template: true, ...linkedTo(902) }))).toEqual(['PREVIOUS 900 LINKED']);
});

test.each(['PRESENT', 'MISSING'] as const)(
  'a %s row does not get the clones of an unscanned rebuild',
  (state) => {
    const rebuilt = guest(900, { template: true, disks: parseDisks({ scsi0: 's:base-900-disk-0' }) });
    expect(report([row(900, { state, generation: now })], rebuilt, guest(100, linkedTo(900)))).toEqual([
      'none 100 LINKED',
      'incomplete',
    ]);
  },
);

test("a copy of a base has the base's image, even if it was made after the original was reopened", () => {
  const ofClass = { ...copy, isClassTemplate: true, classId: 1 };
  const base = row(401, { ...ofClass, generation: other, copiedAt: new Date(1000) });
  const lineage = { isBaseCopy: true, sourceVmid: 401, sourceGeneration: other, copiedAt: new Date(3000) };
  const baseCopy = row(400, { ...ofClass, ...lineage });
  const reopened = row(900, { discoveredAt: new Date(0), reopenedAt: new Date(2000) });
  const images = listImages(400, [reopened, baseCopy, base], names);
  expect(images.map((image) => image.rows.map(({ vmid }) => vmid))).toEqual([[900], [401, 400]]);
});

test('a clone of an old volume is listed under an image only with proof', () => {
  const guests = [
    guest(901, { template: true, createdAt: 5, ...marked(now) }),
    guest(100, { ...linkedTo(901), ...marked(now) }),
    guest(101, { ...linkedTo(901), ...marked(old, { token: 'earlier' }) }),
    guest(102, { ...linkedTo(901), createdAt: 5 }),
    guest(103, { ...linkedTo(901), createdAt: 4 }),
  ];
  expect(report(rows, ...guests)).toEqual([
    'CURRENT 100 LINKED',
    'PREVIOUS 101 DESCENDANT',
    'none 102 LINKED',
  ]);
});

test.each([
  ['qmtemplate qmmove', 'PROVEN'],
  ['vzdestroy vzcreate move_volume', 'PROVEN'],
  ['qmtemplate', 'UNPROVEN'],
  ['qmmove qmrestore', 'UNPROVEN'],
  ['qmmove qmdestroy qmtemplate qmmove', 'UNPROVEN'],
  ['qmmove qmdestroy qmtemplate', undefined],
])('after the tasks %s, the link to an old volume is %s', (types, expected) => {
  const history = types.split(' ').map((type, startTime) => ({ type, startTime, exitStatus: 'OK' }));
  expect(judgeOldVolume(guest(100, linkedTo(900)).config, guest(900), history)).toBe(expected);
});
