import { dataset } from './dataset.ts';
import type { BenchRequest, PerRequest } from './measure.ts';

/** Equivalent requests for each server. */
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

/** Returns a pseudo-random row offset for an iteration. */
const location = (iteration: number): number => (iteration * 7919) % (dataset.rows - 200);

/** Constant variables, or a function that returns them for each iteration. */
type Variables = object | ((iteration: number) => object);

function post(query: string, variables: Variables): BenchRequest {
  return {
    method: 'POST',
    path: '/graphql',
    body: write(variables, (values) => JSON.stringify({ query, variables: values })),
  };
}

/** Builds a GET request, to match the bare server. Node spends several more microseconds on a POST. */
function getGraphql(query: string, variables: Variables): BenchRequest {
  const path = `/graphql?query=${encodeURIComponent(query)}&variables=`;
  return get(write(variables, (values) => path + encodeURIComponent(JSON.stringify(values))));
}

function get(path: PerRequest): BenchRequest {
  return { method: 'GET', path };
}

function write(variables: Variables, text: (variables: object) => string): PerRequest {
  return typeof variables === 'function' ? (iteration) => text(variables(iteration)) : text(variables);
}

const globalId = (id: number): string => Buffer.from(`Template:${id}`).toString('base64');
const getVmid = (iteration: number): number => 101 + 5 * Math.floor(location(iteration) / 5);

/** Hot cases repeat one request. Cold cases change the variables in each request. */
export const benchCases: readonly BenchCase[] = [
  { name: 'hot_list', hub: post(list, { after: 1000 }), bare: get('/list?after=1000') },
  {
    name: 'cold_list',
    hub: post(list, (iteration) => ({ after: location(iteration) })),
    bare: get((iteration) => `/list?after=${location(iteration)}`),
  },
  {
    name: 'hot_one',
    hub: getGraphql(one, { id: globalId(1000) }),
    bare: get('/one?id=1000'),
  },
  {
    name: 'cold_one',
    hub: getGraphql(one, (iteration) => ({ id: globalId(1 + location(iteration)) })),
    bare: get((iteration) => `/one?id=${1 + location(iteration)}`),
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
    hub: post(nested, (iteration) => ({ after: location(iteration) })),
    mercurius: post(nestedPlain, (iteration) => ({ after: location(iteration) })),
  },
  {
    name: 'hot_distribution',
    hub: post(distribution, { vmid: 101 }),
    bare: get('/distribution?vmid=101'),
  },
  {
    name: 'cold_distribution',
    hub: post(distribution, (iteration) => ({ vmid: getVmid(iteration) })),
    bare: get((iteration) => `/distribution?vmid=${getVmid(iteration)}`),
  },
  { name: 'hot_stats', hub: post(stats, {}), bare: get('/stats') },
  {
    name: 'rest_list',
    hub: get('/api/templates?cluster_ip=10.0.0.1&node=pve1'),
    bare: get('/rest?cluster_ip=10.0.0.1&node=pve1'),
  },
];
