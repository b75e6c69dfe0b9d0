import { describe, expect, it } from 'vitest';
import type { ClusterObservation, ObservedTemplate } from '../../../src/inventory/observation.ts';
import { reconcileTemplates } from '../../../src/inventory/record/template-changes.ts';
import { readStamp, toStampColumns } from '../../../src/inventory/stamps/stamp.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { observe, storage, template } from '../../features/replication/plan/support/observed.ts';
import { templateRow } from '../support/template-row.ts';

const now = 1000;

function reconcile(
  templates: ObservedTemplate[],
  rows: TemplateRow[],
  more: Partial<ClusterObservation> = {},
) {
  const observation = observe({ at: now, templates, ...more });
  const classes = {
    classes: [
      { id: 5, markerKey: 'k5' },
      { id: 6, markerKey: 'k6' },
    ] as const,
    clusterIds: new Set(['lab', 'north']),
  };
  return reconcileTemplates({ observation, rows, host: 'host', ...classes });
}

/** Returns the columns written for a scan with a single template. */
function write(entry: ObservedTemplate, row?: Partial<TemplateRow>, more?: Partial<ClusterObservation>) {
  const { creates, updates } = reconcile([entry], row ? [templateRow(row)] : [], more);
  return creates[0] ?? updates.find(({ id }) => id === 1)?.columns ?? {};
}

const original = template({ vmid: 100, node: 'pve1' });
const generation = original.details?.generation ?? '';
const replica = (marker = {}) => template({ vmid: 101, node: 'pve2', marker: { generation, ...marker } });

describe('a replica', () => {
  it.each<[string, object, Partial<ClusterObservation>, Partial<TemplateRow> | undefined]>([
    ['PRESENT', {}, {}, undefined],
    ['OUTDATED', { generation: 'f'.repeat(16) }, {}, undefined],
    ['PRESENT', { generation: '0'.repeat(16) }, {}, undefined],
    ['ORPHANED', { source: 900 }, { gone: [900] }, undefined],
    ['PRESENT', { source: 900 }, {}, undefined],
    ['OUTDATED', { source: 900 }, {}, { state: 'OUTDATED' }],
    ['ORPHANED', { source: 900 }, {}, { state: 'ORPHANED' }],
    ['PRESENT', { source: 900 }, {}, { state: 'MISSING' }],
  ])('gets the state %s if its marker contains %j and the scan reports %j', (state, marker, more, row) => {
    const stored = row ? [templateRow({ id: 2, vmid: 101, ...row })] : [];
    const { creates, updates } = reconcile([original, replica(marker)], stored, more);
    const written = creates.find(({ vmid }) => vmid === 101) ?? updates.find(({ id }) => id === 2)?.columns;
    expect({ isClassTemplate: false, ...row, ...written }).toMatchObject({
      state,
      isReplica: true,
      isClassTemplate: false,
    });
  });

  it.each([
    ['OUTDATED', 'was rebuilt between two scans', 'f'.repeat(16)],
    ['PRESENT', 'is unchanged', generation],
    ['PRESENT', 'is scanned for the first time', null],
  ])('of the legacy application is %s if its original %s', (state, _title, recorded) => {
    const source = templateRow({ name: original.name, generation: recorded });
    const legacy = templateRow({
      id: 2,
      vmid: 101,
      isReplica: true,
      sourceVmid: 100,
      createdAt: new Date(0),
    });
    const { updates } = reconcile([original, template({ vmid: 101, node: 'pve2' })], [source, legacy]);
    expect({ ...legacy, ...updates.find(({ id }) => id === 2)?.columns }).toMatchObject({
      state,
      isReplica: true,
    });
  });

  it.each([
    ['keeps its waiting period if the rebuild is unchanged', 10, generation, new Date(0)],
    ['keeps its waiting period if the rebuild is replaced', 1, 'e'.repeat(16), new Date(0)],
    ['ends its waiting period if the rebuild is replaced', 10, 'e'.repeat(16), null],
  ])('%s after %i min', (_title, minutes, recorded, orphanedAt) => {
    const rebuild = templateRow({ name: original.name, generation: recorded, discoveredAt: new Date(now) });
    const waiting = {
      isReplica: true,
      sourceVmid: 100,
      state: 'OUTDATED',
      orphanedAt: new Date(0),
    } as const;
    const row = templateRow({ id: 2, vmid: 101, ...waiting });
    const templates = [original, replica({ generation: 'f'.repeat(16) })];
    const { updates } = reconcile(templates, [rebuild, row], { at: now + minutes * 60_000 });
    const written = updates.find(({ id }) => id === 2)?.columns;
    expect({ ...row, ...written }).toMatchObject({ state: 'OUTDATED', orphanedAt });
  });

  it('can be marked as OUTDATED even if its node is offline', () => {
    const stored = { isReplica: true, sourceVmid: 100, sourceGeneration: 'f'.repeat(16), node: 'pve3' };
    const row = templateRow({ id: 2, vmid: 101, ...stored });
    const { updates } = reconcile([original, { ...replica(), isRead: false }], [row]);
    expect(updates).toEqual([{ id: 2, columns: { node: 'pve2', state: 'OUTDATED' } }]);
  });

  it('uses a newer transferred copy as its source even if the node of that copy is offline', () => {
    const transfer = { from: 'north', to: 'lab', via: 105, at: 1 };
    const former = template({
      vmid: 700,
      node: 'pve1',
      marker: { kind: 'link-copy', source: 9000, transfer },
    });
    const later = template({ vmid: 701, name: former.name, node: 'pve2', more: { isRead: false } });
    const origin = { sourceClusterId: 'north', sourceVmid: 9000, copiedAt: new Date(2000) };
    const { creates } = reconcile([former, later], [templateRow({ id: 2, vmid: 701, ...origin })]);
    expect(creates).toMatchObject([{ vmid: 700, isReplica: true, sourceVmid: 701 }]);
  });

  it('has a null sourceGeneration if its transfer marker specifies no generation', () => {
    const transfer = { from: 'north', to: 'lab', via: 105, at: 1 };
    const marker = { kind: 'link-copy', source: 9000, generation: '0'.repeat(16), transfer } as const;
    const arrived = template({ vmid: 100, node: 'pve1', marker });
    const written = write(arrived, { sourceGeneration: 'old' });
    expect(written).toMatchObject({ sourceClusterId: 'north', sourceVmid: 9000, sourceGeneration: null });
  });

  it('keeps its recorded source node if the source template is absent from the scan', () => {
    const { creates } = reconcile([original, replica()], []);
    expect(creates[1]).toMatchObject({ sourceVmid: 100, sourceNode: 'pve1', sourceGeneration: generation });
    const row = { vmid: 101, sourceNode: 'pve3' };
    expect(write(replica({ source: 900 }), row)).not.toHaveProperty('sourceNode');
    expect(write(replica({ source: 900 }))).toMatchObject({ sourceNode: null });
  });
});

describe('a class base', () => {
  it('is not marked as outdated while its node is offline', () => {
    const stored = {
      isReplica: true,
      isClassTemplate: true,
      sourceVmid: 100,
      sourceGeneration: 'f'.repeat(16),
    };
    const row = templateRow({ id: 2, vmid: 101, node: 'pve3', ...stored });
    const { updates } = reconcile([original, { ...replica(), isRead: false }], [row]);
    expect(updates).toEqual([{ id: 2, columns: { node: 'pve2' } }]);
  });

  const base = (marker: object) =>
    template({ vmid: 100, node: 'pve1', marker: { kind: 'class-base', ...marker } });

  it.each([
    [{ classId: 5, classKey: 'k5' }, undefined, 5],
    [{ classId: 6, classKey: 'k6' }, undefined, 6],
    [{ classId: 6, classKey: 'k6' }, { isClassTemplate: true, classId: null }, 6],
    [{ classId: 6, classKey: 'lost' }, undefined, null],
    [{ classId: 7, classKey: 'lost' }, { classId: 6 }, 6],
    [{ classId: 6 }, undefined, null],
    [{ classId: 6 }, { isClassTemplate: true, classId: 6 }, 6],
    [{ classId: 6 }, { isClassTemplate: true, classId: null }, null],
    [{ classId: 5, classKey: 'k5', token: 'registered' }, undefined, 5],
    [{ classId: 5, classKey: 'k5', token: 'registered' }, { isClassTemplate: true, classId: 6 }, 6],
    [{ classId: 6, classKey: 'k6', token: 'registered' }, undefined, 6],
    [{}, undefined, null],
  ])('with the marker %j and the database row %j gets the class ID %s', (marker, row, classId) => {
    const written = { ...row, ...write(base({ source: 900, ...marker }), row) };
    expect(written).toMatchObject({ classId, isClassTemplate: true, isReplica: true });
  });

  it('keeps its stored isReplica value if it has no lineage marker', () => {
    const row = { isClassTemplate: true, sourceVmid: 900, classId: 5 };
    expect(write(original, row)).not.toHaveProperty('classId');
    expect(write(original, row)).not.toHaveProperty('isReplica');
    expect(write(original, { ...row, isReplica: true })).not.toHaveProperty('isReplica');
  });
});

describe('the stored lineage of a template', () => {
  const copy = { isReplica: true, sourceVmid: 900, sourceNode: 'pve9', sourceGeneration: 'old', classId: 6 };
  const none = {
    isReplica: false,
    isClassTemplate: false,
    sourceVmid: null,
    sourceNode: null,
    sourceGeneration: null,
    classId: null,
  };

  it.each<[string, Partial<TemplateRow>, object]>([
    ['is kept if the generation is unchanged', { ...copy, generation }, {}],
    ['is kept if the stored generation is unknown', copy, {}],
    ['is cleared for a rebuilt replica', { ...copy, generation: 'old' }, none],
    [
      'is cleared for a rebuilt class base',
      { ...copy, isReplica: false, isClassTemplate: true, generation: 'old' },
      none,
    ],
    ['is cleared if the row has no source', { ...copy, sourceVmid: null, generation }, none],
  ])('%s', (_, row, changed) => {
    const written = { isClassTemplate: false, ...row, ...write(original, row) };
    expect(written).toMatchObject({ ...row, generation, ...changed });
  });

  it('is not written if the template is an original', () => {
    for (const column of ['isReplica', 'isClassTemplate', 'sourceVmid', 'classId'])
      expect(write(original, {})).not.toHaveProperty(column);
  });
});

describe('the storage summary of a template', () => {
  const config = { scsi0: 'a:100/base-100-disk-0.raw,size=1G', scsi1: 'b:100/base-100-disk-1.raw,size=1G' };
  const [a, b] = ['a', 'b'].map((name) => storage(`pve1/${name}`, { shared: true }));
  const elsewhere = storage('pve2/b', { shared: true });
  const local = storage('pve1/b');

  it.each([
    [[a, b], true],
    [[elsewhere, a, local], false],
    [[a, elsewhere], undefined],
    [[], undefined],
  ])(
    "sets onSharedStorage only if every storage is shared on the template's node (case %#)",
    (storages, onSharedStorage) => {
      const seen = { storages: storages.filter((entry) => entry !== undefined) };
      const written = write(template({ vmid: 100, node: 'pve1', config }), undefined, seen);
      expect(written).toMatchObject({ storageNames: 'a,b', onSharedStorage });
    },
  );

  it.each([
    ['b', false],
    ['hidden', null],
  ])(
    'corrects a row that ignored an ISO on storage %s, and keeps the storages of its disks',
    (name, onSharedStorage) => {
      const drives = { scsi0: config.scsi0, ide2: `${name}:iso/a.iso,media=cdrom` };
      const stored = { storageNames: 'a', cloneStorageNames: 'a', onSharedStorage: true };
      const seen = { storages: [storage('pve1/a', { shared: true }), local] };
      const written = write(template({ vmid: 100, node: 'pve1', config: drives }), stored, seen);
      expect({ ...stored, ...written }).toMatchObject({
        storageNames: 'a',
        cloneStorageNames: `a,${name}`,
        onSharedStorage,
      });
    },
  );

  it('lists no storages if the template has no disks', () => {
    const bare = template({ vmid: 100, node: 'pve1', config: { ide2: 'none,media=cdrom' } });
    expect(write(bare)).toMatchObject({ storageNames: '', onSharedStorage: undefined, diskBytes: 0n });
  });
});

describe('the template change history', () => {
  const listChanges = (row: Partial<TemplateRow>, more: Partial<ObservedTemplate> = {}) =>
    reconcile([{ ...original, ...more }], [templateRow(row)]).changes.map(({ kind }) => kind);

  it.each<[Partial<TemplateRow>, Partial<ObservedTemplate>, string[]]>([
    [{}, {}, []],
    [{ generation }, {}, []],
    [{ state: 'MISSING' }, {}, ['REAPPEARED']],
    [{ node: 'pve2' }, {}, ['MOVED']],
    [{ node: null }, {}, []],
    [{ name: 'old' }, {}, ['RENAMED']],
    [{ generation: 'old' }, {}, ['REBUILT']],
    [{ generation: 'old', state: 'MISSING' }, {}, ['REAPPEARED', 'REBUILT']],
    [{ generation: 'old', name: 'old', node: 'pve2', state: 'MISSING' }, {}, ['DISCOVERED']],
    [{ generation: 'old', name: 'old' }, {}, ['MISSING', 'DISCOVERED']],
    [{ generation: 'old' }, { details: undefined }, []],
  ])('records how the scanned template differs from the stored row %j', (row, more, kinds) => {
    expect(listChanges(row, more)).toEqual(kinds);
  });

  it('records a rebuild if a new version of the same family takes the VMID', () => {
    const { changes } = reconcileTemplates({
      observation: observe({ at: now, templates: [original] }),
      rows: [templateRow({ generation: 'old', name: 'old' })],
      host: 'host',
      classes: [],
      clusterIds: new Set(['lab']),
      findFamily: ({ name }) => ({ family: 'debian', version: name, hasRetention: false }),
    });
    expect(changes.map(({ kind }) => kind)).toEqual(['RENAMED', 'REBUILT']);
  });

  it('records OUTDATED and ORPHANED only when the state changes', () => {
    const rows = (state: TemplateRow['state']) => [
      templateRow({ id: 2, vmid: 101, state, node: 'pve2', name: 't100-replica' }),
    ];
    const outdated = replica({ generation: 'f'.repeat(16) });
    const kinds = (state: TemplateRow['state'], more = {}) =>
      reconcile([outdated], rows(state), more).changes.map(({ kind }) => kind);
    const templates = [original, outdated];
    expect(reconcile(templates, rows('PRESENT')).changes.map(({ kind }) => kind)).toEqual([
      'DISCOVERED',
      'OUTDATED',
    ]);
    expect(reconcile(templates, rows('OUTDATED')).changes.map(({ kind }) => kind)).toEqual(['DISCOVERED']);
    expect(kinds('PRESENT', { gone: [100] })).toEqual(['ORPHANED']);
    expect(kinds('ORPHANED', { gone: [100] })).toEqual([]);
  });
});

describe('a template row', () => {
  const at = (ms: number) => ({ lastVerifiedAt: new Date(ms) });

  it.each<[Partial<TemplateRow>, boolean]>([
    [at(now), true],
    [at(now + 1), false],
    [{ ...at(now + 1), imported: true }, true],
  ])(
    'is protected from updates by an older scan unless the row was imported (row: %j, updated: %s)',
    (row, isWritten) => {
      expect(reconcile([original], [templateRow(row)]).verified).toEqual(isWritten ? [1] : []);
      expect(reconcile([], [templateRow(row)], { gone: [100] }).changes).toHaveLength(isWritten ? 1 : 0);
    },
  );

  it('is marked as missing only once', () => {
    const markGone = (row: Partial<TemplateRow>) =>
      reconcile([], [templateRow(row)], { gone: [100] }).updates[0]?.columns;
    const missing = { state: 'MISSING', missingSince: new Date(now) };
    expect(markGone({})).toMatchObject({ ...missing, reopenedAt: new Date(now) });
    expect(markGone({ state: 'MISSING' })).toBeUndefined();
    expect(reconcile([], [templateRow()]).updates).toEqual([]);
    const { updates } = reconcile([original], [templateRow(), templateRow({ id: 2 })]);
    expect(updates.find(({ id }) => id === 2)?.columns).toMatchObject({ ...missing, reopenedAt: undefined });
  });

  it.each<[string, Partial<TemplateRow>[], number]>([
    ['matches the current node and host', [{ node: 'pve2' }, { clusterIp: 'other' }, {}], 3],
    ['matches the current node', [{ node: 'pve2' }, { clusterIp: 'other' }, { node: 'pve3' }], 2],
    ['is the oldest', [{ node: 'pve2' }, { node: 'pve3' }, { node: 'pve4' }], 1],
  ])('is preferred over its duplicates if it %s', (_, nodes, survivor) => {
    const rows = nodes.map((row, index) => templateRow({ id: index + 1, ...row }));
    const { verified, changes } = reconcile([original], rows);
    expect(verified).toEqual([survivor]);
    expect(changes.filter(({ kind }) => kind === 'MISSING')).toHaveLength(2);
  });
});

describe('an original with a newer disk', () => {
  it.each([
    ['is reopened', 'pve1', new Date(now)],
    ['is not reopened after a migration', 'pve2', undefined],
  ])('%s', (_, node, reopenedAt) => {
    const details = original.details && { ...original.details, diskCreatedAt: 500 };
    const written = write({ ...original, details }, { node, generation, diskCreatedAt: new Date(100) });
    expect(written.reopenedAt).toEqual(reopenedAt);
  });
});

it('a template that has migrated and cannot be read loses the recorded usage of its disks', () => {
  const volume = { volume: 'tank:base-100-disk-0', size: 64, isStale: true };
  const row = { generation, node: 'pve1', ...toStampColumns({ volumes: [{ ...volume, used: 20 }] }) };
  const unread = { ...original, isRead: false, details: undefined };
  expect(readStamp({ ...row, ...write({ ...unread, node: 'pve2' }, row) })?.volumes).toEqual([volume]);
  expect(write(unread, row).contentStamp).toBeUndefined();
});
