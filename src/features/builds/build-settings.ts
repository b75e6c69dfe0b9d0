import type { Store } from '../../store/store.ts';
import { readFamilies } from '../families/index.ts';
import { isBuiltFrom } from './confirmation.ts';

/** A finished build does not keep its cloud-config, so it is known only while the family's settings are unchanged. */
export async function readBuildSettings({ prisma, vault }: Store, buildId: string) {
  const build = await prisma.imageBuild.findFirst({ where: { buildId } });
  const [family] = build ? await readFamilies(prisma, [build.family]) : [];
  const source = family?.spec.source;
  if (!build || !source) return undefined;
  return { cloudConfig: isBuiltFrom(vault, build, source) ? source.cloudConfig : undefined };
}
