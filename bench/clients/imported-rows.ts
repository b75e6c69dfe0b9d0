import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { importLegacy } from '../../src/features/legacy-import/service.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { openStore } from '../../src/store/store.ts';

const importedRows = 5000;

/** Sample database of the legacy application. */
const sample = join(import.meta.dirname, '..', '..', 'test', 'data', 'lab_portal.db');
const family = 5;

/** Creates a database by importing 5,000 templates from a legacy database. */
export async function importRows(folder: string, file: string): Promise<void> {
  const legacy = join(folder, 'lab_portal.db');
  copyFileSync(sample, legacy);
  const database = new Database(legacy);
  database.exec('DELETE FROM templates');
  const insert = database.prepare(
    `INSERT INTO templates (id, name, proxmox_vmid, cluster_ip, node, is_replica, source_vmid, source_node,
       is_class_template, last_verified_at)
     VALUES (@id, @name, @vmid, @ip, @node, @replica, @source, @sourceNode, 0, '2025-11-29 10:30:00.000000')`,
  );
  database.transaction(() => {
    for (let id = 1; id <= importedRows; id += 1) insert.run(describeRow(id));
  })();
  database.close();
  const clusters = [
    { id: 'cluster1', name: 'Main', host: '10.220.15.249', port: 8006 },
    { id: 'cluster2', name: 'Second', host: '10.220.12.6', port: 8006 },
  ];
  const store = await openStore({ url: `file:${file}` });
  await importLegacy({ file: legacy, store, clusters, clock: systemClock });
  await store.close();
}

function describeRow(id: number) {
  const index = (id - 1) % family;
  const vmid = 100 + id;
  const replica = index > 0;
  return {
    id,
    vmid,
    name: `template-${vmid - index}${replica ? `-replica-pve${index + 1}` : ''}`,
    ip: Math.floor((id - 1) / family) % 2 === 0 ? '10.220.15.249' : '10.220.12.6',
    node: `pve${index + 1}`,
    replica: Number(replica),
    source: replica ? vmid - index : null,
    sourceNode: replica ? 'pve1' : null,
  };
}

const getVmid = (iteration: number): number => 101 + family * ((iteration * 791) % (importedRows / family));

/** REST request paths that differ in each iteration, so that they miss the cache. */
export const restRequests: Readonly<Record<string, (iteration: number) => string>> = {
  'by-name': (iteration) => `/api/templates/by-name/template-${getVmid(iteration)}?turn=${iteration}`,
  nodes: (iteration) => `/api/templates/nodes?vmid=${getVmid(iteration)}&turn=${iteration}`,
  'list by vmid': (iteration) => `/api/templates?vmid=${getVmid(iteration)}&turn=${iteration}`,
};
