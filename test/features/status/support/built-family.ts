import type { Store } from '../../../../src/store/store.ts';

/** Stores the family `debian`, whose `latest` version was built from an image that is stale after 90 days. */
export async function createBuiltFamily(
  { prisma }: Store,
  clusterId: string,
  publishedAt: Date,
): Promise<void> {
  const [family, version] = ['debian', '20260101.1'];
  const spec = JSON.stringify({ name: family, source: { image: 'debian-13', cluster: clusterId } });
  const { id: familyId } = await prisma.family.create({ data: { name: family, spec } });
  const { id: versionId } = await prisma.familyVersion.create({
    data: { familyId, name: version, firstSeenAt: publishedAt },
  });
  await prisma.familyChannel.create({ data: { familyId, name: 'latest', versionId, movedAt: publishedAt } });
  await prisma.imageBuild.create({
    data: {
      token: 'build',
      family,
      version,
      clusterId,
      state: 'SUCCEEDED',
      origin: 'debian-13',
      url: 'https://images.test/debian.qcow2',
      digest: 'sha256:00',
      verification: 'CHECKSUM',
      recipeHash: '',
      progress: JSON.stringify({ vm: { vmid: 100 } }),
      publishedAt,
      startedAt: publishedAt,
    },
  });
}
