import type { WorldCluster } from '../../../src/simulator/world.ts';
import type { Series } from './recording.ts';
import { readEndpoint } from './remote-endpoint.ts';
import type { Step } from './setup.ts';

/** The role that a setup may begin with, and that the notes change. */
const ROLE = 'Noted';

/**
 * Notes such as `target rights: Sys.Audit VM.Allocate` tell what the token of the endpoint could do at the target from
 * then on: it gets these rights before the exchange. `none` takes all of them, `without …` those that follow, which may
 * be written short (`CDROM`).
 */
export function notedRights({ exchanges }: Series, clusters: readonly WorldCluster[]): Map<number, Step[]> {
  const steps = new Map<number, Step[]>();
  let held = clusters.flatMap(({ roles }) => roles).find(({ id }) => id === ROLE)?.privileges ?? [];
  for (const { note, request, index } of exchanges) {
    const noted = /target rights:? (.*)$/.exec(note)?.[1];
    const endpoint = readEndpoint(request);
    const target = clusters.find(({ nodes }) => nodes.some(({ ip }) => ip === endpoint?.host));
    if (noted === undefined || endpoint?.token === undefined || target === undefined) continue;
    const words = noted.split(/[\s,]+/);
    held = noted.startsWith('without')
      ? held.filter((privilege) => !words.some((word) => `.${privilege}`.endsWith(`.${word}`)))
      : words.filter((word) => word.includes('.'));
    const [cluster, id] = [target.id, endpoint.token.user];
    steps.set(index, [
      { do: 'set-role', cluster, role: { id: ROLE, privileges: held } },
      { do: 'set-acl', cluster, acl: { path: '/', type: 'user', id, role: ROLE, propagate: true } },
    ]);
  }
  return steps;
}
