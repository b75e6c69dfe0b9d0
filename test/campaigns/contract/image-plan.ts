/** Plans the series of an image recording, which all start from the same state. */
import type { World } from '../../../src/simulator/world/schema.ts';
import type { SeriesPlan } from './plan.ts';
import type { Exchange, Series } from './recording.ts';
import { announcedUpid, requestedUpid } from './scope.ts';
import type { Step } from './setup.ts';
import { buildWorld } from './world.ts';

const BUILDER = 'builder@pve';
const PRIVILEGES =
  `Datastore.Allocate Datastore.AllocateSpace Datastore.AllocateTemplate Datastore.Audit SDN.Use Sys.AccessNetwork
  Sys.Audit VM.Allocate VM.Audit VM.Clone VM.Config.CDROM VM.Config.CPU VM.Config.Cloudinit VM.Config.Disk
  VM.Config.HWType VM.Config.Memory VM.Config.Network VM.Config.Options VM.PowerMgmt`.split(/\s+/);

/** Returns whether a series marks its file as an image recording, by its caller or by transferring files. */
export function usesImages({ exchanges }: Series): boolean {
  return exchanges.some(
    ({ caller, request }) =>
      (caller?.kind === 'token' && caller.user === BUILDER) ||
      /\/(?:download-url|upload|query-url-metadata)(?:\?|$)/.test(request.path),
  );
}

export function planImageSeries(series: Series): SeriesPlan {
  const before = new Map(series.exchanges.map((exchange) => [exchange.index, inferSteps(exchange, series)]));
  const steps = { before, after: new Map(), bursts: [] };
  return { series, steps, world: buildImageWorld(series.pve), addresses: {}, onlySupported: true };
}

/** Returns the unrecorded steps that the notes place before an exchange. */
function inferSteps({ note, request }: Exchange, { exchanges }: Series): Step[] {
  if (/MiB free/.test(note)) return [{ do: 'fault-on', fault: { kind: 'storage-full', storage: 'local' } }];
  if (/after .*(?:powered itself off|power-off)/.test(note)) return [{ pause: 120 }];
  const upid = requestedUpid(request.path);
  if (upid === undefined) return [];
  const start = exchanges.find(({ response }) => announcedUpid(response.body) === upid);
  // The recorded workers were interrupted in the middle of their transfer.
  if (request.method === 'DELETE') return [{ pause: 0.5 }];
  const isKilled = start?.note.includes('SIGKILL') && note.endsWith(': final task status');
  return start && isKilled ? [{ pause: 0.5 }, { kill: start.index }] : [];
}

/** Builds the cluster of pve1 and pve2 for Proxmox VE 9, and the standalone node pve3 for older versions. */
function buildImageWorld(version: string): World {
  const isCluster = Number.parseInt(version, 10) >= 9;
  const agent = isCluster ? ['VM.GuestAgent.Audit', 'VM.GuestAgent.Unrestricted'] : ['VM.Monitor'];
  const local = ['images', 'rootdir', 'iso', 'vztmpl', 'backup', 'snippets', 'import'];
  return buildWorld([
    {
      name: isCluster ? 'lab' : null,
      version,
      nodes: (isCluster ? ['pve1', 'pve2'] : ['pve3']).map((name) => ({ name })),
      storages: [
        { id: 'local', type: 'dir', path: '/var/lib/vz', content: local },
        { id: 'fast', type: 'dir', path: '/mnt/fast', content: ['images', 'rootdir'] },
        {
          id: 'shared',
          type: 'dir',
          path: '/mnt/shared',
          shared: true,
          content: ['images', 'iso', 'backup', 'import'],
        },
      ],
      users: [{ id: 'root@pam' }, { id: BUILDER }],
      tokens: [
        { user: 'root@pam', id: 'full', privsep: false },
        { user: BUILDER, id: 'img', privsep: false },
      ],
      roles: [{ id: 'ImageBuilder', privileges: [...PRIVILEGES, ...agent] }],
      acl: [{ path: '/', id: BUILDER, role: 'ImageBuilder' }],
    },
  ]);
}
