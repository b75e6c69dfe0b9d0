/** Tests that a clone the account cannot read is not created again. */
import { afterEach, describe, expect, it } from 'vitest';
import type { WorldCluster } from '../../src/simulator/world/schema.ts';
import { openCliEnvironment, type CliEnvironment } from '../support/environment/cli-environment.ts';

let scenario: CliEnvironment;
afterEach(() => scenario.close());

/** Lets the account create any guest but read only the template. */
function hideCopies(cluster: WorldCluster): WorldCluster {
  const [role] = cluster.roles;
  const privileges = (role?.privileges ?? []).filter((item) => item !== 'VM.Audit');
  const entry = { type: 'user' as const, id: 'hub@pve', propagate: true };
  return {
    ...cluster,
    roles: [...cluster.roles, { id: 'Blind', privileges }],
    acl: [
      { ...entry, path: '/', role: 'Blind' },
      { ...entry, path: '/vms/9000', role: 'TemplateHub' },
    ],
  };
}

function copies() {
  return scenario.state().guests.filter(({ vmid }) => vmid !== 9000);
}

describe('a clone that the account cannot read', () => {
  it.each([
    ['after a lost response', true],
    ['after a successful task', false],
  ])('is not created a second time (checked %s)', async (_title, isCut) => {
    scenario = await openCliEnvironment('class-privileges', { change: hideCopies });
    await scenario.hub('scan');
    const cut = { kind: 'cut-connection', when: 'after', path: '/clone$', times: 1 } as const;
    if (isCut) await scenario.control({ do: 'fault-on', fault: cut });
    for (const _run of [1, 2]) await scenario.hub('replicate', 'run');
    expect(copies()).toHaveLength(1);
    expect(await scenario.hubJson('replicate', 'status', '1')).toMatchObject({
      steps: [{ phase: 'FAILED', vmid: copies()[0]?.vmid, errorCode: 'FORBIDDEN' }],
    });
    const all = { path: '/', type: 'user', id: 'hub@pve', role: 'TemplateHub' } as const;
    await scenario.control({ do: 'set-acl', cluster: 'lab', acl: all });
    expect(await scenario.hub('replicate', 'run')).toMatchObject({ code: 0, stderr: '' });
    expect(copies()).toMatchObject([{ template: true, node: 'pve2' }]);
  });
});
