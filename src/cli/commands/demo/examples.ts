/** The families, template versions, release channel and class that the demo adds to the simulated clusters. */
import type { TemplateHub } from '../../../app/main.ts';
import { guestSchema, type World } from '../../../simulator/world/schema.ts';

const clusterId = 'alpha';

const importedFamilies = ['debian', 'ubuntu'].map((name) => ({
  name,
  originals: { names: [`${name}-*`] },
  version: { pattern: `${name}-(?<version>.+)`, order: 'NUMBER' },
}));

/** Lists the demo's families. One of them is built from the cloud image on `mirror`. */
export function listExampleFamilies({ clusters }: World, mirror: string) {
  // A world that an older release saved has no storage for images.
  const canBuild = clusters.some(({ storages }) =>
    storages.some(({ content }) => content.includes('import')),
  );
  const source = { image: 'debian-13', cluster: clusterId, mirror, diskGiB: 2 };
  return [
    ...importedFamilies,
    ...(canBuild ? [{ name: 'cloud-debian', source, keep: { versions: 3 } }] : []),
  ];
}

const students = ['Amara Okafor', 'Ben Fischer', 'Chen Wei', 'Daniela Ruiz', 'Emil Novak', 'Farah Haddad'];

/** Adds an older and a newer version of the Debian template, and enables the guest agent for IP addresses. */
export function addExampleVersions({ clusters }: World): World {
  const versions = [11, 13].map((version) =>
    guestSchema.parse({
      vmid: 9000 + version,
      node: version === 11 ? 'alpha2' : 'alpha3',
      name: `debian-${version}`,
      template: true,
      config: {
        ostype: 'l26',
        cores: '2',
        memory: '2048',
        net0: `virtio=BC:24:11:00:00:${version},bridge=vmbr0`,
        tags: 'linux',
      },
      disks: [{ key: 'scsi0', storage: 'local-lvm', size: '2G', data: '200M' }],
    }),
  );
  return {
    clusters: clusters.map((cluster) =>
      cluster.id === clusterId
        ? {
            ...cluster,
            guests: [...cluster.guests, ...versions].map((guest) =>
              guest.name?.startsWith('debian-')
                ? { ...guest, config: { ...guest.config, agent: '1' } }
                : guest,
            ),
          }
        : cluster,
    ),
  };
}

/**
 * Promotes two versions to `debian@stable` and queues a class. Returns false if the demo already has a
 * promotion or a class, so that the user's changes survive a restart.
 */
export async function createExamples({ store: { prisma }, services }: TemplateHub): Promise<boolean> {
  const { families, classes } = services;
  const existing = await Promise.all([
    prisma.channelMove.count({ where: { channel: 'stable' } }),
    prisma.class.count(),
    prisma.template.count({ where: { isClassTemplate: true } }),
  ]);
  if (!families || !classes || existing.some((count) => count > 0)) return false;
  for (const version of ['11', '12'])
    await families.promote({
      family: 'debian',
      version,
      channel: 'stable',
      actor: 'demo',
      reason: 'Tests passed',
    });
  const { id: classId } = await classes.createClass({
    name: 'Linux Basics',
    teacher: 'Grace Miller',
    clusterId,
    source: 'debian@stable',
    roster: students.join('\n'),
    nodes: ['alpha1', 'alpha2'],
    start: true,
  });
  await classes.deployClass({ classId, trigger: 'COMMAND' });
  return true;
}
