import { dataset } from './dataset.ts';
import type { BenchRequest, PerRequest } from './measure.ts';

/** One question, as each server is asked it. */
export interface BenchCase {
  readonly name: string;
  readonly hub: BenchRequest;
  readonly bare?: BenchRequest;
  readonly mercurius?: BenchRequest;
}

const fields = 'databaseId name vmid clusterIp clusterId node isReplica sourceVmid sourceNode lastVerifiedAt';
const list = `query List($after: Int!) { templates(first: 50, where: { databaseId: { gt: $after } }) { nodes { ${fields} } } }`;
const one = `query One($id: ID!) { template(id: $id) { ${fields} } }`;
const nested = `query Nested($after: Int!) {
  templates(first: 20, where: { isReplica: { eq: false }, databaseId: { gt: $after } }) {
    nodes { databaseId name vmid node replicas { databaseId name vmid node } }
  }
}`;
const nestedPlain = `query Nested($after: Int!) {
  originals(after: $after, first: 20) { databaseId name vmid node replicas { databaseId name vmid node } }
}`;
const distribution = `query Distribution($vmid: Int!) {
  nodeDistribution(vmid: $vmid) { nodes { node vmid name isOriginal lastVerifiedAt } }
}`;
const stats =
  '{ stats { totalTemplates originalTemplates replicaTemplates classTemplates templatesByNode { node count } } }';

/** Somewhere in the table, another place each turn. */
const location = (turn: number): number => (turn * 7919) % (dataset.rows - 200);

/** The same each time, or other ones each turn. */
type Variables = object | ((turn: number) => object);

function post(query: string, variables: Variables): BenchRequest {
  return {
    method: 'POST',
    path: '/graphql',
    body: write(variables, (one) => JSON.stringify({ query, variables: one })),
  };
}

/** Like the bare server's requests: a POST costs Node itself some microseconds more, on any server. */
function getGraphql(query: string, variables: Variables): BenchRequest {
  const path = `/graphql?query=${encodeURIComponent(query)}&variables=`;
  return get(write(variables, (one) => path + encodeURIComponent(JSON.stringify(one))));
}

function get(path: PerRequest): BenchRequest {
  return { method: 'GET', path };
}

function write(variables: Variables, text: (variables: object) => string): PerRequest {
  return typeof variables === 'function' ? (turn) => text(variables(turn)) : text(variables);
}

const globalId = (id: number): string => Buffer.from(`Template:${id}`).toString('base64');
const getVmid = (turn: number): number => 101 + 5 * Math.floor(location(turn) / 5);

/** Every case hot (the same request again and again) and cold (other variables each time), where both are asked for. */
export const benchCases: readonly BenchCase[] = [
  { name: 'hot_list', hub: post(list, { after: 1000 }), bare: get('/list?after=1000') },
  {
    name: 'cold_list',
    hub: post(list, (turn) => ({ after: location(turn) })),
    bare: get((turn) => `/list?after=${location(turn)}`),
  },
  {
    name: 'hot_one',
    hub: getGraphql(one, { id: globalId(1000) }),
    bare: get('/one?id=1000'),
  },
  {
    name: 'cold_one',
    hub: getGraphql(one, (turn) => ({ id: globalId(1 + location(turn)) })),
    bare: get((turn) => `/one?id=${1 + location(turn)}`),
  },
  {
    name: 'hot_one_post',
    hub: post(one, { id: globalId(1000) }),
    bare: { method: 'POST', path: '/one', body: JSON.stringify({ id: 1000 }) },
  },
  {
    name: 'hot_nested',
    hub: post(nested, { after: 1000 }),
    mercurius: post(nestedPlain, { after: 1000 }),
  },
  {
    name: 'cold_nested',
    hub: post(nested, (turn) => ({ after: location(turn) })),
    mercurius: post(nestedPlain, (turn) => ({ after: location(turn) })),
  },
  {
    name: 'hot_distribution',
    hub: post(distribution, { vmid: 101 }),
    bare: get('/distribution?vmid=101'),
  },
  {
    name: 'cold_distribution',
    hub: post(distribution, (turn) => ({ vmid: getVmid(turn) })),
    bare: get((turn) => `/distribution?vmid=${getVmid(turn)}`),
  },
  { name: 'hot_stats', hub: post(stats, {}), bare: get('/stats') },
  {
    name: 'rest_list',
    hub: get('/api/templates?cluster_ip=10.0.0.1&node=pve1'),
    bare: get('/rest?cluster_ip=10.0.0.1&node=pve1'),
  },
];
