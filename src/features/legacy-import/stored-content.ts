import type { Database } from '../../store/database.ts';

const templateFields = {
  id: true,
  name: true,
  vmid: true,
  trustVerdict: true,
  trustFacts: true,
  clusterIp: true,
  clusterId: true,
  node: true,
  isReplica: true,
  sourceVmid: true,
  sourceNode: true,
  isClassTemplate: true,
  classId: true,
  imported: true,
  builtAt: true,
} as const;

export type StoredContent = Awaited<ReturnType<typeof readStoredContent>>;
export type StoredTemplate = StoredContent['templates'][number];

/** Reads the existing rows that an import is compared with. */
export async function readStoredContent(database: Database) {
  return {
    clusters: await database.cluster.findMany({
      select: { id: true, name: true, host: true, port: true, configured: true, lastScanAt: true },
    }),
    templates: await database.template.findMany({ select: templateFields, orderBy: { id: 'asc' } }),
    classes: await database.class.findMany({
      select: { id: true, name: true, createdAt: true, joinToken: true, clusterId: true, imported: true },
    }),
    machines: await database.classMachine.findMany({ select: { id: true, classId: true, vmid: true } }),
  };
}
