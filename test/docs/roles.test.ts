/** Compares the roles that the documentation creates with the table of privileges. */
import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { listRolePrivileges } from '../../src/features/doctor/checks/privilege-requirements.ts';
import { listRequiredPrivileges } from '../../src/features/links/plan/privileges.ts';
import { classPrivileges, requiredTo } from '../../src/proxmox/privileges.ts';

const standard = listRolePrivileges('9');
const builds = [
  ...requiredTo.buildTemplates,
  ...requiredTo.downloadImages,
  requiredTo.startGuests,
  requiredTo.storeStagingFiles,
];
const link = listRequiredPrivileges({ storages: ['local'], bridges: ['vmbr0'], cloudinit: true }, '9');

it.each([
  ['TemplateHub', 'README.md', standard],
  ['TemplateHubBuilds', 'docs/guides/cloud-images.md', builds.filter((name) => !standard.includes(name))],
  ['TemplateHubLink', 'docs/guides/cross-cluster-replication.md', link.map(({ privilege }) => privilege)],
  // The same command grants the students' role, which allows starting guests.
  [
    'TemplateHubClasses',
    'docs/installation.md',
    classPrivileges.filter((name) => name !== requiredTo.startGuests),
  ],
])('defines %s in %s with exactly the required privileges', async (role, file, required) => {
  const text = await readFile(new URL(`../../${file}`, import.meta.url), 'utf8');
  const documented = new RegExp(`pveum role add ${role} -privs "([^"]+)"`).exec(text)?.[1]?.split(' ');
  expect(documented?.toSorted()).toEqual(required.toSorted());
});
