/** Tests pool-restricted accounts and devices that need extra privileges. */
import { afterEach, describe, expect, it } from 'vitest';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

let scenario: CliEnvironment | undefined;

afterEach(() => scenario?.close());

async function open(...inputs: Parameters<typeof openCliEnvironment>): Promise<CliEnvironment> {
  scenario = await openCliEnvironment(...inputs);
  return scenario;
}

/** Limits the token to cloning the original into the pool `copies`. */
function limitToPool(cluster: WorldCluster): WorldCluster {
  const grant = (path: string, role: string) =>
    (['user', 'token'] as const).map((type) => ({
      path,
      role,
      type,
      id: type === 'user' ? 'hub@pve' : 'hub@pve!hub',
      propagate: true,
    }));
  return {
    ...cluster,
    roles: [...cluster.roles, { id: 'Look', privileges: ['Sys.Audit'] }],
    pools: [{ id: 'copies', guests: [], storages: [] }],
    acl: [
      ...grant('/', 'Look'),
      ...grant('/vms/9000', 'PVETemplateUser'),
      ...grant('/pool/copies', 'TemplateHub'),
      ...grant('/storage', 'PVEDatastoreUser'),
      ...grant('/sdn/zones', 'PVESDNUser'),
    ],
  };
}

describe('an account restricted to a pool', () => {
  it('creates replicas in the pool that the policy specifies', async () => {
    const lab = await open('separated-token', { change: limitToPool, policy: { pool: 'copies' } });
    expect(await lab.hub('doctor')).toMatchObject({ code: 0 });
    expect(await lab.hub('replicate', 'run')).toMatchObject({ code: 0 });
    const [world] = lab.simulator.snapshot().clusters;
    const copy = lab.state().guests.find(({ node }) => node === 'pve2');
    expect(copy).toMatchObject({ template: true });
    expect(world?.pools).toMatchObject([{ id: 'copies', guests: [copy?.vmid] }]);
    expect((await lab.hub('replicate', 'plan')).stdout).toContain('everything is synced');
  });

  it('cannot create replicas if the policy specifies no pool', async () => {
    const lab = await open('separated-token', { change: limitToPool });
    const reason = expect.stringMatching(
      /VM\.Allocate is missing on \/vms\. .* change the policy to use a pool/,
    );
    const line = expect.objectContaining({ state: 'BLOCKED', reasonCode: 'PRIVILEGE_MISSING', reason });
    expect(await lab.hubJson('replicate', 'plan')).toMatchObject([{ lines: expect.arrayContaining([line]) }]);
    const { stdout } = await lab.hub('doctor');
    expect(stdout).toMatch(/✗ +privileges .*VM\.Allocate.* missing on \/vms and below/);
  });
});

describe('the "doctor" check of template-specific privileges', () => {
  it('reports that a mapped device requires Mapping.Use and shows the command that grants it', async () => {
    const lab = await open('mapped-gpu');
    const { code, stdout } = await lab.hub('doctor');
    expect(code).toBe(0);
    expect(stdout).toMatch(/! +privileges +Mapping\.Use missing on \/mapping\/pci\/gpu/);
    expect(stdout).toMatch(/^ {2}pveum acl modify \/mapping\/pci\/gpu /m);
  });
});
