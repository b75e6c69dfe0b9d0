import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { formatMarker, unknownGeneration, type Marker } from '../../../src/inventory/lineage/marker.ts';
import { openStore } from '../../../src/store/store.ts';
import type { CliEnvironmentOptions } from '../../support/environment/cli-environment.ts';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

async function open(world = 'one-template', options: CliEnvironmentOptions = {}) {
  const lab = await openScenario(world, { families: [familyOf('debian')], ...options });
  const file = join(lab.folder, 'data', 'template-hub.db');
  return {
    ...lab,
    loseKey: () => rmSync(`${file}.key`),
    vmids: (cluster?: string) =>
      lab
        .guests(cluster)
        .map(({ vmid }) => vmid)
        .sort((a, b) => a - b),
    /** Reads the notes and identity of a guest on pve2. */
    read: async (vmid: number) =>
      z
        .object({ description: z.string(), smbios1: z.string(), meta: z.string() })
        .parse(await lab.admin('GET', `/nodes/pve2/qemu/${vmid}/config`)),
    unverified: async () => {
      const store = await openStore({ url: `file:${file}`, folder: lab.folder });
      const rows = await store.prisma.template.findMany({
        where: { integrity: 'UNVERIFIED' },
        orderBy: { vmid: 'asc' },
      });
      await store.close();
      return rows.map(({ vmid }) => vmid);
    },
  };
}

function forge(vmid: number, fields: Partial<Marker> = {}) {
  return {
    description: formatMarker({
      kind: 'replica',
      vmid,
      source: 9000,
      generation: unknownGeneration,
      token: 'forged',
      ...fields,
    }),
  };
}

describe('an unverified lineage marker or replica name', () => {
  it('does not cause a guest to be treated as a replica', async () => {
    const lab = await open();
    await lab.run();
    await lab.add(500, 'student', { node: 'pve2', config: forge(500) });
    await lab.add(501, 'debian-1-0-0-replica-pve2', { node: 'pve2' });
    await lab.add(502, 'debian-1.0.0-replica', { node: 'pve2', template: false, config: forge(502) });
    for (let round = 0; round < 2; round += 1) {
      await lab.run();
      expect(await lab.unverified()).toEqual([500, 501]);
      expect(lab.vmids()).toEqual([100, 500, 501, 502, 9000]);
      expect(await lab.resolve('debian@latest', 'pve2')).toBe(100);
      lab.loseDatabase();
    }
  });

  it('does not cause an original template to be treated as a replica, even after the database is lost', async () => {
    const lab = await open();
    await lab.run();
    await lab.set(9000, { description: (await lab.read(100)).description });
    for (let round = 0; round < 2; round += 1) {
      await lab.run();
      expect(await lab.resolve('debian@latest', 'pve1')).toBe(9000);
      lab.loseDatabase();
    }
  });
});

describe('the signed marker of a deleted replica', () => {
  it('is not accepted on a guest with an identical configuration after a scan has recorded the deletion', async () => {
    const lab = await open();
    await lab.run();
    const config = await lab.read(100);
    await lab.delete(100);
    await lab.hub('scan');
    await lab.add(100, 'debian-1.0.0-replica', { node: 'pve2', config });
    await lab.hub('scan');
    await lab.hub('scan');
    expect(await lab.unverified()).toEqual([100]);
  });
});

describe('lineage recovery', () => {
  it.each(['scan', 'replicate run'])(
    'lists automatically trusted replicas only the first time that "%s" runs',
    async (command) => {
      const lab = await open();
      await lab.add(300, 'debian-1-0-0-replica-pve2', { node: 'pve2' });
      expect((await lab.hub(...command.split(' '))).stderr).toMatch(/first use.*300/s);
      expect((await lab.hub(...command.split(' '))).stderr).not.toContain('first use');
    },
  );

  it('trusts only the claims inside the trust rule on first use', async () => {
    const lab = await open('three-nodes');
    lab.configure({ trust: { vmidRanges: [{ first: 9000, last: 9099 }] } });
    await lab.admin('POST', '/nodes/pve3/qemu/9000/clone', {
      newid: '9050',
      full: '1',
      name: 'debian-1-0-0-replica-pve2',
    });
    await lab.admin('POST', '/nodes/pve3/qemu/9050/migrate', { target: 'pve2' });
    await lab.admin('POST', '/nodes/pve2/qemu/9050/template');
    await lab.add(500, 'debian-1-0-0-replica-pve1', { node: 'pve1' });
    await lab.add(501, 'student', { node: 'pve1', config: forge(501) });
    await lab.run();
    expect(await lab.unverified()).toEqual([500, 501]);
    expect(await lab.resolve('debian@latest', 'pve2')).toBe(9050);
    expect(await lab.resolve('debian@latest', 'pve1')).toBe(9051);
  });

  it('trusts a replica whose node was offline during the first scan', async () => {
    const lab = await open('three-nodes');
    await lab.run();
    const before = lab.vmids();
    lab.loseDatabase();
    lab.loseKey();
    await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
    await lab.run();
    await lab.apply({ do: 'fault-off' });
    await lab.add(9500, 'student', { node: 'pve2', config: forge(9500) });
    await lab.run();
    expect(await lab.unverified()).toEqual([9500]);
    expect(lab.vmids()).toEqual([...before, 9500]);
    expect((await lab.hub('audit', '--action', 'trustOnFirstUse', '--json')).stdout).toContain('vmids');
  });

  it('still recognizes replicas after the signing key is rotated', async () => {
    const lab = await open();
    await lab.add(9001, 'rocky');
    await lab.add(300, 'rocky-replica-pve2', { node: 'pve2' });
    await lab.run();
    await lab.hub('secret', 'rotate');
    await lab.hub('secret', 'rotate');
    await lab.run();
    lab.loseDatabase();
    await lab.add(500, 'student', { node: 'pve2', config: forge(500) });
    await lab.run();
    expect(await lab.unverified()).toEqual([500]);
    expect(lab.vmids()).toEqual([300, 301, 500, 9000, 9001]);
  });
});
