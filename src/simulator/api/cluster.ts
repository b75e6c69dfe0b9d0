import { hash } from 'node:crypto';
import { getAccountUser } from '../../domain/account.ts';
import { composeUid } from '../engine/guest-identity.ts';
import { ApiResult } from '../http/envelope.ts';
import type { ApiCall, Handler, Handlers } from './call.ts';
import { datacenterHandlers } from './datacenter.ts';
import { datacenterFirewallHandlers } from './firewall.ts';
import { haHandlers } from './ha.ts';
import { listNodeRows, listResources } from './resources.ts';
import { describeTask } from './tasks.ts';

export const clusterHandlers: Handlers = {
  'GET /': () => ['version', 'cluster', 'nodes', 'storage', 'access', 'pools'].map((subdir) => ({ subdir })),
  'GET /version': describeInstallation,
  'GET /nodes/{node}/version': describeInstallation,
  'GET /cluster/status': getStatus,
  'GET /cluster/resources': listResources,
  'GET /cluster/tasks': listClusterTasks,
  ...datacenterHandlers,
  ...datacenterFirewallHandlers,
  ...haHandlers,
  'GET /cluster/backup': ({ cluster }) =>
    (cluster.world.backupJobs ?? []).map((job) => ({ type: 'vzdump', ...job })),
  'GET /cluster/replication': () => [],
  'GET /nodes': (call) =>
    listNodeRows(call).map((row) => ({
      ...row,
      ssl_fingerprint: call.cluster.fingerprints.get(row.node) ?? '',
    })),
};

function describeInstallation({ cluster, node }: ApiCall): object {
  const { version, release } = cluster.behaviourOn(node);
  return { version, release, repoid: cluster.world.repoid ?? '14a22df35955d97d' };
}

function getStatus({ cluster, contacted }: ApiCall): object[] {
  const nodes = [...cluster.nodes.values()].map((node) => ({
    type: 'node',
    id: `node/${node.name}`,
    name: node.name,
    nodeid: cluster.name === null ? 0 : node.id,
    ip: node.ip,
    local: node.name === contacted ? 1 : 0,
    online: cluster.canReach(contacted, node.name) ? 1 : 0,
    level: '',
  }));
  const digest = hash('sha256', cluster.id, 'buffer');
  const id = cluster.behaviourOn(contacted).keepsIdentity && {
    'cluster-id': composeUid((at) => digest.readUInt8(at)),
  };
  if (cluster.name === null) return nodes.map((node) => ({ ...node, ...id }));
  const head = {
    type: 'cluster',
    id: 'cluster',
    name: cluster.name,
    ...id,
    nodes: nodes.length,
    version: cluster.world.configVersion,
    quorate: cluster.isQuorate(contacted) ? 1 : 0,
  };
  return [head, ...cluster.order.shuffle(nodes)];
}

/** Lists the running and most recently finished tasks of each node. */
function listClusterTasks({ cluster, identity, contacted }: ApiCall): ApiResult {
  const canViewAll = cluster.permissions.has(identity, '/', 'Sys.Audit');
  const rows = [...cluster.nodes.keys()]
    .filter((node) => cluster.canReach(contacted, node))
    .flatMap((node) => [...cluster.tasks.running(node), ...cluster.tasks.finished(node)].slice(0, 25))
    // Proxmox compares the task owner with the full token ID, so a token without Sys.Audit cannot even see
    // its own tasks.
    .filter(
      (task) =>
        canViewAll || (identity.token === undefined && getAccountUser(task.parts.user) === identity.user),
    )
    .map((task) => {
      const { pstart: _pstart, ...row } = describeTask(task);
      if (task.endedAt === undefined) return { ...row, saved: '0' };
      const { pid: _pid, ...rest } = row;
      return {
        ...rest,
        endtime: Math.floor(task.endedAt / 1000),
        saved: cluster.tasks.endedLast(task) ? 1 : '1',
        status: task.exitStatus ?? 'unexpected status',
      };
    });
  return new ApiResult(rows);
}

const privileges = ['Mapping.Modify', 'Mapping.Use', 'Mapping.Audit'];

/** Handlers for resource mappings, which give host devices a cluster-wide name. */
export const mappingHandlers: Handlers = {
  'GET /cluster/mapping/pci': listMappings('pci'),
  'GET /cluster/mapping/usb': listMappings('usb'),
  'GET /cluster/mapping/dir': listMappings('dir'),
};

function listMappings(type: 'pci' | 'usb' | 'dir'): Handler {
  return ({ cluster, identity }) =>
    cluster.world.mappings
      .filter((mapping) => mapping.type === type)
      .filter(({ id }) =>
        privileges.some((item) => cluster.permissions.has(identity, `/mapping/${type}/${id}`, item)),
      )
      .map(({ id, nodes }) => ({ id, type, map: nodes.map((item) => `node=${item}`) }));
}
