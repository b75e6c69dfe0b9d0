import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import {
  decideUntrackedGuestAction,
  type UntrackedGuest,
} from '../../../src/features/classes/untracked-guests.ts';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, original, unmanagedVmid } from './support/class-world.ts';

let environment: ClassEnvironment | undefined;
afterEach(async () => {
  await environment?.close();
  environment = undefined;
});

async function openClass(): Promise<{ lab: ClassEnvironment; classId: number; vmid: number }> {
  const lab = await openClassEnvironment({ nodes: 1 });
  environment = lab;
  const { id: classId } = await lab.drive(
    lab.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, students: 1 }),
  );
  await lab.finish(lab.classes.deployClass({ classId, trigger: 'MUTATION' }));
  const machine = await lab.store.prisma.classMachine.findFirstOrThrow({ where: { role: 'STUDENT' } });
  return { lab, classId, vmid: machine.vmid ?? 0 };
}

function readLeftovers(lab: ClassEnvironment) {
  return lab.store.prisma.leftoverGuest.findMany({ orderBy: { vmid: 'asc' } });
}

function changes(lab: ClassEnvironment) {
  return lab.store.prisma.templateChange.findMany({ where: { kind: 'UNTRACKED_FOUND' } });
}

describe('a scan that finds an untracked guest with a lineage marker', () => {
  it('schedules the guest for removal in the next run if its creation was rolled back', async () => {
    const { lab, classId, vmid } = await openClass();
    await lab.store.prisma.replicationStep.updateMany({
      where: { kind: 'CLASS_STUDENT' },
      data: { phase: 'FAILED', vmid: null },
    });
    const machine = await lab.store.prisma.classMachine.findFirstOrThrow({ where: { role: 'STUDENT' } });
    const fresh = lab.guests().find((guest) => guest.vmid === machine.vmid);
    await lab.store.prisma.classMachine.update({
      where: { id: machine.id },
      data: { vmid: vmid + 50, state: 'PRESENT' },
    });
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await readLeftovers(lab)).toMatchObject([
      { vmid: fresh?.vmid, role: 'STUDENT', state: 'PENDING_REMOVAL', classId, halfMade: true },
    ]);
    expect(await changes(lab)).toMatchObject([
      { vmid: fresh?.vmid, detail: expect.stringContaining('marked for removal') },
    ]);
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await changes(lab)).toHaveLength(1);
    const [run] = await lab.drive(lab.replicator.request({ trigger: 'COMMAND' }));
    await lab.drive(lab.jobs.finished(run?.id ?? 0));
    expect(lab.guests().some((guest) => guest.vmid === fresh?.vmid)).toBe(false);
    expect(await readLeftovers(lab)).toEqual([]);
  });

  it('adds the guest to its class if the class is missing that VM', async () => {
    const { lab, classId, vmid } = await openClass();
    await lab.store.prisma.classMachine.updateMany({
      where: { classId, role: 'STUDENT' },
      data: { vmid: null, state: 'PLANNED' },
    });
    await lab.store.prisma.class.update({ where: { id: classId }, data: { state: 'DEGRADED' } });
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await lab.store.prisma.class.findFirst()).toMatchObject({ state: 'READY' });
    const machine = await lab.store.prisma.classMachine.findFirstOrThrow({ where: { role: 'STUDENT' } });
    expect(machine).toMatchObject({ vmid, state: 'PRESENT', managed: true, baseVmid: expect.any(Number) });
    expect(await readLeftovers(lab)).toEqual([]);
    expect(await changes(lab)).toMatchObject([{ vmid, detail: expect.stringContaining('adopted') }]);
  });

  it('defers the guest to a later scan once the inspection limit is reached', async () => {
    const { lab, classId } = await openClass();
    const vmid = 10_070;
    for (let unmarked = vmid - 60; unmarked < vmid; unmarked += 1)
      await lab.simulator.control({ do: 'add-guest', guest: { vmid: unmarked, node: 'pve1', name: 'web' } });
    const lineage = { vmid, source: 10_000, generation: '0'.repeat(16), classId, token: 'unknown' };
    const config = { description: formatMarker({ kind: 'student', ...lineage }) };
    await lab.simulator.control({ do: 'add-guest', guest: { vmid, node: 'pve1', name: 'Linux-7', config } });
    for (let scan = 0; scan < 4; scan += 1) await lab.drive(lab.replicator.scan(clusterId));
    expect(await readLeftovers(lab)).toMatchObject([{ vmid, state: 'UNKNOWN' }]);
  });

  it('reports the guest but leaves it unchanged if this server has no record of creating it', async () => {
    const { lab, classId } = await openClass();
    const vmid = 10_050;
    const lineage = { vmid, source: 10_000, generation: '0'.repeat(16), classId, token: 'of-another-hub' };
    const guest = lab.guests().find((item) => item.vmid === unmanagedVmid);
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
    for (const request of [
      lab.classes.deployClass({ classId, trigger: 'MUTATION' }),
      lab.classes.deleteClass({ classId, trigger: 'MUTATION' }),
    ]) {
      const { run } = await lab.drive(request);
      if (run) await lab.drive(lab.jobs.finished(run.id));
    }
    expect(lab.guests().some((item) => item.vmid === vmid)).toBe(true);
    await lab.simulator.control({ do: 'remove-guest', vmid });
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await readLeftovers(lab)).toEqual([]);
  });
});

describe('decideUntrackedGuestAction', () => {
  it('adopts only complete VMs of active classes', async () => {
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
    await fc.assert(
      fc.property(guest, (inputs) => {
        const decision = decideUntrackedGuestAction(inputs);
        if (inputs.step === undefined || inputs.found === undefined) expect(decision).toBe('REPORT');
        if (decision !== 'ADOPT') return;
        expect(inputs.step?.phase).toBe('DONE');
        expect(inputs.slot?.vmid === null || inputs.slot?.state === 'MISSING').toBe(true);
        expect(inputs.found?.state).not.toMatch(/DELET/);
      }),
    );
  });
});
