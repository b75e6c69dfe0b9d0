import fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import {
  decideUntrackedGuestAction,
  type UntrackedGuest,
} from '../../../src/features/classes/untracked-guests.ts';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { clusterId, original, unmanagedVmid } from './support/class-world.ts';
import { openClassroom, type Classroom } from './support/classroom.ts';

let classroom: Classroom | undefined;
afterEach(async () => {
  await classroom?.close();
  classroom = undefined;
});

async function openClass(): Promise<{ lab: Classroom; classId: number; vmid: number }> {
  const lab = await openClassroom({ nodes: 1 });
  classroom = lab;
  const { id: classId } = await lab.drive(
    lab.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, students: 1 }),
  );
  await lab.finish(lab.classes.deployClass({ classId, trigger: 'MUTATION' }));
  const machine = await lab.store.prisma.classMachine.findFirstOrThrow({ where: { role: 'STUDENT' } });
  return { lab, classId, vmid: machine.vmid ?? 0 };
}

function readLeftovers(lab: Classroom) {
  return lab.store.prisma.looseGuest.findMany({ orderBy: { vmid: 'asc' } });
}

function changes(lab: Classroom) {
  return lab.store.prisma.templateChange.findMany({ where: { kind: 'FOUND' } });
}

describe('a scan that finds a marked guest that no row names', () => {
  it('books it as leaving where its class has another machine, and the next pass removes it', async () => {
    const { lab, classId, vmid } = await openClass();
    // As earlier versions left it behind a reset: the row was written over by the new machine.
    await lab.finish(lab.classes.resetStudent({ classId, numbers: [1], trigger: 'MUTATION' }));
    const machine = await lab.store.prisma.classMachine.findFirstOrThrow({ where: { role: 'STUDENT' } });
    const fresh = lab.guests().find((guest) => guest.vmid === machine.vmid);
    await lab.store.prisma.classMachine.update({
      where: { id: machine.id },
      data: { vmid: vmid + 50, state: 'PRESENT' },
    });
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await readLeftovers(lab)).toMatchObject([
      { vmid: fresh?.vmid, role: 'STUDENT', state: 'LEAVING', classId, halfMade: false },
    ]);
    expect(await changes(lab)).toMatchObject([
      { vmid: fresh?.vmid, detail: expect.stringContaining('leaving') },
    ]);
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await changes(lab)).toHaveLength(1);
    const [run] = await lab.drive(lab.replicator.request({ trigger: 'COMMAND' }));
    await lab.drive(lab.replicator.finished(run?.id ?? 0));
    expect(lab.guests().some((guest) => guest.vmid === fresh?.vmid)).toBe(false);
    expect(await readLeftovers(lab)).toEqual([]);
  });

  it('books it again as the machine that its class lacks', async () => {
    const { lab, classId, vmid } = await openClass();
    await lab.store.prisma.classMachine.updateMany({
      where: { classId, role: 'STUDENT' },
      data: { vmid: null, state: 'PLANNED' },
    });
    await lab.drive(lab.replicator.scan(clusterId));
    const machine = await lab.store.prisma.classMachine.findFirstOrThrow({ where: { role: 'STUDENT' } });
    expect(machine).toMatchObject({ vmid, state: 'PRESENT', madeHere: true, baseVmid: expect.any(Number) });
    expect(await readLeftovers(lab)).toEqual([]);
    expect(await changes(lab)).toMatchObject([{ vmid, detail: expect.stringContaining('booked again') }]);
  });

  it('only tells of one whose token this database does not know, and lets go of it when it is gone', async () => {
    const { lab, classId } = await openClass();
    const vmid = 10_050;
    const lineage = { vmid, source: 10_000, generation: '0'.repeat(16), classId, token: 'of-another-hub' };
    const guest = lab.guests().find((one) => one.vmid === unmanagedVmid);
    await lab.simulator.control({
      do: 'add-guest',
      guest: {
        vmid,
        node: guest?.node ?? '',
        name: 'Linux-7',
        config: { description: formatMarker({ kind: 'student', ...lineage }) },
      },
    });
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await readLeftovers(lab)).toMatchObject([{ vmid, state: 'UNKNOWN', classId: null }]);
    for (const asked of [
      lab.classes.deployClass({ classId, trigger: 'MUTATION' }),
      lab.classes.deleteClass({ classId, trigger: 'MUTATION' }),
    ]) {
      const { run } = await lab.drive(asked);
      if (run) await lab.drive(lab.replicator.finished(run.id));
    }
    expect(lab.guests().some((one) => one.vmid === vmid)).toBe(true);
    await lab.simulator.control({ do: 'remove-guest', vmid });
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await readLeftovers(lab)).toEqual([]);
  });
});

describe('judgeFound', () => {
  it('lets nothing go that this database has not made', () => {
    const guest: fc.Arbitrary<UntrackedGuest> = fc.record({
      marker: fc.constant({ kind: 'student', vmid: 10_001, source: 10_000, generation: '0', token: 't' }),
      step: fc.option(
        fc.record({
          kind: fc.constantFrom('CLASS_STUDENT', 'CLASS_TEACHER', 'CLASS_BASE', 'REPLICA'),
          phase: fc.constantFrom('DONE', 'FAILED', 'CANCELLED'),
          name: fc.constant('Linux-1'),
          classId: fc.constant(1),
        }),
        { nil: undefined },
      ),
      found: fc.option(
        fc.record({ id: fc.constant(1), state: fc.constantFrom('READY', 'DEGRADED', 'DELETED', 'DELETING') }),
        { nil: undefined },
      ),
      slot: fc.option(
        fc.record({
          vmid: fc.option(fc.constant(10_001)),
          state: fc.constantFrom('PLANNED', 'PRESENT', 'MISSING'),
        }),
        { nil: undefined },
      ),
    });
    fc.assert(
      fc.property(guest, (given) => {
        const verdict = decideUntrackedGuestAction(given);
        if (given.step === undefined || given.found === undefined) expect(verdict).toBe('REPORT');
        if (verdict !== 'ADOPT') return;
        expect(given.step?.phase).toBe('DONE');
        expect(given.slot?.vmid === null || given.slot?.state === 'MISSING').toBe(true);
        expect(given.found?.state).not.toMatch(/DELET/);
      }),
    );
  });
});
