/** Compares the roles that the documentation creates with the table of privileges. */
import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { listRequiredPrivileges } from '../../src/features/links/plan/privileges.ts';
import { existsIn, roles } from '../../src/proxmox/privileges.ts';

const link = listRequiredPrivileges({ storages: ['local'], bridges: ['vmbr0'], cloudinit: true }, '9');

it.each([
  ['TemplateHub', 'docs/installation.md', roles.TemplateHub],
  ['TemplateHubBuilds', 'docs/guides/cloud-images.md', roles.TemplateHubBuilds],
  ['TemplateHubLink', 'docs/guides/cross-cluster-replication.md', link.map(({ privilege }) => privilege)],
  ['TemplateHubLink', 'docs/guides/cross-cluster-replication.md', roles.TemplateHubLink],
  ['TemplateHubClasses', 'docs/installation.md', roles.TemplateHubClasses],
  [
    'TemplateHubStudent',
    'docs/installation.md',
    roles.TemplateHubStudent.filter((name) => existsIn('8.4', name)),
  ],
])('defines %s in %s with exactly the required privileges', async (role, file, required) => {
  const text = await readFile(new URL(`../../${file}`, import.meta.url), 'utf8');
  const documented = new RegExp(`pveum role add ${role} -privs "([^"]+)"`).exec(text)?.[1]?.split(' ');
  expect(documented?.toSorted()).toEqual(required.toSorted());
});
