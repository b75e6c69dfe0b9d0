/** Lists the bundled packages in a CycloneDX SBOM. Scanners would otherwise see only the few `dependencies`. */
import { z } from 'zod';
import { run } from './programs.ts';

/** Leaves out the fields that mark a package as one for development only, and those that name a registry. */
const componentSchema = z.object({
  type: z.string(),
  name: z.string(),
  version: z.string(),
  purl: z.string().transform((purl) => purl.replace(/\?.*/, '')),
  licenses: z.array(z.json()).optional(),
});

export const sbomSchema = z.object({
  bomFormat: z.literal('CycloneDX'),
  specVersion: z.string(),
  version: z.int(),
  metadata: z.object({ component: componentSchema }),
  components: z.array(componentSchema),
});

export type Sbom = z.infer<typeof sbomSchema>;
type Component = Sbom['components'][number];

/** Returns npm's SBOM of every package in the lockfile of a project. */
export function createSbom(project: string, name: string, flags: readonly string[] = []): Sbom {
  const args = ['sbom', '--sbom-format=cyclonedx', '--package-lock-only', '--include=dev', ...flags];
  const sbom = sbomSchema.parse(JSON.parse(run('npm', args, { cwd: project })));
  // npm names the project after its folder.
  return { ...sbom, metadata: { component: { ...sbom.metadata.component, name } } };
}

/**
 * Keeps each package once that the notices credit.
 *
 * @param notices - Markdown with a heading such as `## name 1.0.0 (MIT)` or `## name - 1.0.0 (MIT)` for each package.
 * @throws {Error} If the notices credit a package that is not among the components.
 */
export function selectCredited(components: readonly Component[], notices: string): Component[] {
  const byId = new Map(components.map((component) => [`${component.name}@${component.version}`, component]));
  const headings = notices.matchAll(/^## (\S+) (?:- )?(\d+\.\d+\.\S+) \(.+\)$/gm);
  const ids = new Set(headings.map(([, name, version]) => `${name}@${version}`));
  return [...ids].toSorted().map((id) => {
    const component = byId.get(id);
    if (!component) throw new Error(`${id} is bundled, but is not in the lockfile. Run: npm ci`);
    return component;
  });
}
