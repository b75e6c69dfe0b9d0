import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  listRequirements,
  listRolePrivileges,
} from '../../../../src/features/doctor/checks/privilege-requirements.ts';
import {
  checkPrivileges,
  findMissingPrivileges,
  listPathLevels,
} from '../../../../src/features/doctor/checks/privileges.ts';

const version = '8.4.21';
const demand = { version, storages: ['local-lvm', 'tank'], storagesHidden: false, templates: [] };
const requirements = listRequirements(demand);
const rolePrivileges = listRolePrivileges(version);
const zone = '/sdn/zones/localnetwork';
const account = { user: 'hub@pve', token: 'hub@pve!main' };
const paths = [...new Set(requirements.flatMap(({ path }) => listPathLevels(path)))];
const everything = [...new Set(requirements.flatMap(({ privileges }) => privileges))];

/** Builds Proxmox permission responses that grant the privileges on every path. */
function hold(privileges: readonly string[]): Map<string, Record<string, Record<string, boolean>>> {
  const held = Object.fromEntries(privileges.map((item) => [item, true]));
  return new Map(paths.map((path) => [path, { [path]: held }]));
}

function without(...privileges: readonly string[]) {
  return hold(everything.filter((item) => !privileges.includes(item)));
}

function runCheck(effective: ReturnType<typeof hold>, users?: ReturnType<typeof hold>) {
  return checkPrivileges({ requirements, held: { effective, users }, account, rolePrivileges });
}

describe('listRequirements', () => {
  it('lists each required path, with one entry per storage', () => {
    expect(requirements.map(({ path }) => path)).toEqual([
      '/',
      '/vms',
      '/storage/local-lvm',
      '/storage/tank',
      '/sdn/zones/localnetwork',
      '/pool',
      '/vms',
    ]);
  });

  it('omits SDN.Use on Proxmox VE 7', () => {
    const old = listRequirements({ ...demand, version: '7.4-17' });
    expect(old.flatMap((requirement) => requirement.privileges)).not.toContain('SDN.Use');
    expect(listRolePrivileges('7.4-17')).not.toContain('SDN.Use');
  });

  it('requires privileges on all storages if the Proxmox account cannot list every storage', () => {
    const hidden = listRequirements({ ...demand, storages: [], storagesHidden: true });
    expect(hidden).toContainEqual(
      expect.objectContaining({
        path: '/storage',
        below: true,
        privileges: ['Datastore.Audit', 'Datastore.AllocateSpace'],
      }),
    );
  });

  it('requires guest privileges on the replica pool if the policy specifies a pool', () => {
    const pooled = listRequirements({ ...demand, pool: 'copies', templates: [{ vmid: 9000 }] });
    const guests = pooled.filter(({ optional, path }) => !optional && /^\/(vms|pool)/.test(path));
    expect(guests).toMatchObject([
      { path: '/vms/9000', privileges: ['VM.Audit', 'VM.Clone'] },
      { path: '/pool/copies', privileges: expect.arrayContaining(['VM.Allocate', 'VM.Migrate']) },
    ]);
    const blind = listRequirements({ ...demand, pool: 'copies' });
    expect(blind).toContainEqual(expect.objectContaining({ path: '/vms', below: true }));
  });
});

describe('checkPrivileges', () => {
  it('passes if all privileges are granted', () => {
    expect(runCheck(without())).toEqual([
      {
        severity: 'OK',
        subject: 'privileges',
        message: 'all privileges required for replication are granted',
        remedy: null,
      },
    ]);
  });

  it('suggests commands that grant a missing privilege', () => {
    const lacking = without('SDN.Use');
    const [check, ...others] = runCheck(lacking, lacking);
    expect(others).toEqual([]);
    expect(check).toMatchObject({
      severity: 'ERROR',
      message:
        'SDN.Use missing on /sdn/zones/localnetwork and below: needed for cloning guests that have a network device',
    });
    const [role, ...grants] = check?.remedy?.commands ?? [];
    expect(role).toMatch(
      /^pveum role add (\S+) -privs "(.*)" \|\| pveum role modify \1 -append 1 -privs "\2"$/,
    );
    // Granting only the standard role here would override the user's other inherited privileges.
    expect(role).toContain('VM.PowerMgmt');
    expect(grants.filter((command) => command.startsWith('pveum acl'))).toEqual([
      "pveum acl modify /sdn/zones/localnetwork -user 'hub@pve' -role TemplateHub-sdn-zones-localnetwork-more",
    ]);
    expect(runCheck(lacking, without())[0]?.remedy?.commands?.join()).not.toContain('-user');
  });

  it('suggests the standard TemplateHub role if the user has no privileges outside that role', () => {
    const held = hold(rolePrivileges.filter((item) => item !== 'SDN.Use'));
    expect(runCheck(held, held)[0]?.remedy?.commands).toContain(
      "pveum acl modify /sdn/zones/localnetwork -user 'hub@pve' -role TemplateHub",
    );
  });

  it('suggests a grant on the highest ACL path where the token is missing privileges', () => {
    const effective = new Map([...without(), ['/sdn/zones', { '/sdn/zones': {} }], [zone, { [zone]: {} }]]);
    const commands = runCheck(effective, without())[0]?.remedy?.commands;
    expect(commands).toContain("pveum acl modify /sdn/zones -token 'hub@pve!main' -role TemplateHub");
  });

  it('suggests a grant only for the user if the user also lacks the privilege', () => {
    const lacking = new Map([...without(), [zone, { [zone]: {} }]]);
    const commands = runCheck(lacking, lacking)[0]?.remedy?.commands?.join();
    expect(commands).toContain('-user');
    expect(commands).not.toContain('-token');
  });

  it('suggests a single grant on the root ACL path if the account has no privileges', () => {
    const grants = runCheck(hold([]), hold([]))
      .flatMap(({ severity, remedy }) => (severity === 'ERROR' ? (remedy?.commands ?? []) : []))
      .filter((command) => command.startsWith('pveum acl'));
    expect(new Set(grants)).toEqual(
      new Set([
        "pveum acl modify / -user 'hub@pve' -role TemplateHub",
        "pveum acl modify / -token 'hub@pve!main' -role TemplateHub",
      ]),
    );
  });

  it("warns if the user's privileges cannot be read", () => {
    const checks = runCheck(hold([]));
    expect(checks.at(-1)).toMatchObject({
      severity: 'WARNING',
      message: expect.stringMatching(/^cannot read the privileges of user hub@pve/),
    });
    const commands = checks.flatMap((check) => check.remedy?.commands ?? []);
    expect(commands).toContain("pveum acl modify / -user 'hub@pve' -role TemplateHub-more");
    expect(commands).toContainEqual(
      expect.stringMatching(
        /^pveum role add TemplateHub-more -privs ".* \$\(pveum user permissions 'hub@pve' --path \/ \| /,
      ),
    );
  });

  it('warns instead of failing if an optional privilege is missing', () => {
    const checks = runCheck(without('Pool.Audit'));
    expect(checks.map((check) => check.severity)).toEqual(['OK', 'WARNING']);
  });

  it.each([
    [false, { severity: 'OK', remedy: null }],
    [true, { severity: 'WARNING', code: 'PRIVILEGE_MISSING', remedy: { commands: expect.any(Array) } }],
  ])('warns about the privileges for classes only if there are classes (%s)', (hasClasses, expected) => {
    const held = { effective: hold(rolePrivileges), users: hold(rolePrivileges) };
    const needed = listRequirements({ ...demand, hasClasses });
    const checks = checkPrivileges({ requirements: needed, held, account, rolePrivileges });
    expect(checks).toMatchObject([{ severity: 'OK' }, expected]);
  });

  it('grants nothing to a token that has exactly the privileges of its user', () => {
    const commands = runCheck(without('Sys.Audit'), without('Sys.Audit'))[0]?.remedy?.commands?.join();
    expect(commands).toContain('-user');
    expect(commands).not.toContain('-token');
  });

  it('treats a privilege on /vms as missing if it does not propagate to child paths', () => {
    const vms = requirements.find((requirement) => requirement.path === '/vms');
    if (!vms) throw new Error('no requirement on /vms');
    const held = Object.fromEntries(vms.privileges.map((privilege) => [privilege, privilege !== 'VM.Clone']));
    expect(findMissingPrivileges(vms, new Map([['/vms', { '/vms': held }]]))).toEqual(['VM.Clone']);
  });

  it('reports every required privilege that is missing, and no other privileges', () => {
    const needed = [
      ...new Set(requirements.filter((item) => !item.optional).flatMap((item) => item.privileges)),
    ];
    fc.assert(
      fc.property(fc.subarray(needed), (missing) => {
        const text = runCheck(without(...missing))
          .filter((check) => check.severity === 'ERROR')
          .map((check) => check.message.split(' missing')[0])
          .join(', ');
        expect(new Set(text.split(', ').filter(Boolean))).toEqual(new Set(missing));
      }),
    );
  });
});
