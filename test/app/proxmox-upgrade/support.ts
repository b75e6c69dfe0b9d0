import { z } from 'zod';
import { roles } from '../../../src/proxmox/privileges.ts';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { openScenario } from '../../support/environment/scenario.ts';
import { pasteCommands } from '../../support/pveum.ts';

export type Lab = Awaited<ReturnType<typeof openScenario>>;

/** The standard role as it was before Proxmox VE guarded the cloud-init settings. */
export const olderRole = roles.TemplateHub.filter((name) => name !== 'VM.Config.Cloudinit');

/** Opens a world on Proxmox VE 9.3 with the standard role and the default policy. */
export function openCurrent(
  world: string,
  {
    privileges = roles.TemplateHub,
    change = () => ({}),
    links,
  }: {
    privileges?: readonly string[];
    change?: (cluster: WorldCluster) => Partial<WorldCluster>;
    links?: readonly object[];
  } = {},
): Promise<Lab> {
  return openScenario(world, {
    policy: null,
    links,
    change: (cluster) => ({
      ...cluster,
      version: '9.3.1',
      roles: cluster.roles.map((role) =>
        role.id === 'TemplateHub' ? { ...role, privileges: [...privileges] } : role,
      ),
      ...change(cluster),
    }),
  });
}

/** Pastes the Proxmox commands of a screen into a root shell of a cluster. */
export function paste(lab: Lab, screen: string, cluster = 'lab') {
  return pasteCommands(screen, (...request) =>
    lab.admin(...request, cluster).then(
      (data) => ({ status: 200, reason: '', data }),
      (error: unknown) => ({ status: 500, reason: String(error), data: null }),
    ),
  );
}

const problemsSchema = z.array(z.object({ code: z.string(), severity: z.string(), message: z.string() }));

/** Lists the warnings and errors of the status. */
export async function listProblems(lab: Lab) {
  return problemsSchema.parse(await lab.hubJson('status')).filter(({ severity }) => severity !== 'INFO');
}

export function listTemplateNodes(lab: Lab, cluster = 'lab'): string[] {
  return lab
    .guests(cluster)
    .flatMap(({ template, node }) => (template ? node : []))
    .sort();
}
