import type { Store } from '../../src/store/store.ts';

/** Adds the family `os` with 300 versions. The template of `addLargeClass` becomes the original of the first one. */
export async function addLargeFamily({ prisma }: Store): Promise<void> {
  const spec = JSON.stringify({ name: 'os', originals: { names: ['base'] } });
  const { id: familyId } = await prisma.family.create({ data: { name: 'os', spec } });
  const [first] = await prisma.familyVersion.createManyAndReturn({
    data: Array.from({ length: 300 }, (_, index) => ({
      familyId,
      name: `${index}`,
      firstSeenAt: new Date(0),
    })),
  });
  await prisma.template.updateMany({
    where: { name: 'base', isReplica: false },
    data: { versionId: first?.id },
  });
}
