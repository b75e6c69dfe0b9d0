/** The policies, family and class that the demo adds to the clusters of `simulator/worlds/demo.yaml`. */
import type { TemplateHub } from '../../../app/main.ts';
import type { ReplicationPolicyInput } from '../../../features/placements/index.ts';

const clusterId = 'alpha';
const family = 'debian-13';

/** The inputs of the two mutations that the demo leaves to the user. */
export const demoInputs = {
  replicate: { clusterId: 'beta', vmids: [211] },
  registerClassTemplate: { classId: 1, vmid: 112, sourceVmid: 111 },
} as const;

/** Policies by cluster ID. They keep automatic runs away from the templates in `demoInputs`. */
export const examplePolicies: Readonly<Record<string, ReplicationPolicyInput>> = {
  [clusterId]: { templates: { exclude: { vmids: [demoInputs.registerClassTemplate.vmid] } } },
  [demoInputs.replicate.clusterId]: { mode: 'ON_DEMAND' },
};

/** Returns the family that is built from the cloud image on `mirror`. */
export function defineExampleFamily(mirror: string) {
  return { name: family, source: { image: 'debian-13', cluster: clusterId, mirror, diskGiB: 2 } };
}

/**
 * Promotes the built image to `stable` and queues a class. Returns false if the demo already has a promotion or a
 * class, so that the user's changes survive a restart.
 */
export async function createExamples({ store: { prisma }, services }: TemplateHub): Promise<boolean> {
  const { families, classes } = services;
  const existing = await Promise.all([
    prisma.channelMove.count({ where: { channel: 'stable' } }),
    prisma.class.count(),
    prisma.template.count({ where: { isClassTemplate: true } }),
  ]);
  if (!families || !classes || existing.some((count) => count > 0)) return false;
  const build = await prisma.imageBuild.findFirst({ where: { family, state: 'SUCCEEDED' } });
  if (build?.version)
    await families.promote({
      family,
      version: build.version,
      channel: 'stable',
      actor: 'demo',
      reason: 'Tests passed',
    });
  const { id: classId } = await classes.createClass({
    name: 'Linux Basics',
    teacher: 'Grace Miller',
    clusterId,
    sourceVmid: demoInputs.registerClassTemplate.sourceVmid,
    roster: ['Amara Okafor', 'Ben Fischer', 'Chen Wei', 'Daniela Ruiz'].join('\n'),
    nodes: ['pve1', 'pve2'],
    start: true,
  });
  await classes.deployClass({ classId, trigger: 'COMMAND' });
  return true;
}
