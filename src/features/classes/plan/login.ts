import type { ClassFacts, SourceFacts } from './facts.ts';
import type { PlannedGuest } from './types.ts';

/** Returns the best login that cloud-init options give. Custom user data cannot be read, and may set a password. */
export function findLogin({
  cipassword,
  cicustom = '',
  sshkeys,
}: Readonly<Record<string, string>>): SourceFacts['login'] {
  if (cipassword !== undefined || /\b(user|vendor)=/.test(cicustom)) return 'PASSWORD';
  return sshkeys ? 'SSH_KEY' : 'NONE';
}

const passwordSetting = /"(password|(hashed_|plain_text_)?passwd)":|chpasswd(?!":\{"expire":\w+\})/;

/** Warns about a cloud-init source without a password, as long as setting one still reaches the students. */
export function findLoginWarning(
  { source, bases, build, teacher }: ClassFacts,
  create: readonly PlannedGuest[],
): string | undefined {
  const { name, vmid, login, publication } = source;
  if (
    login === undefined ||
    login === 'PASSWORD' ||
    passwordSetting.test(JSON.stringify(build?.cloudConfig ?? {}))
  )
    return undefined;
  if (create.length === 0 || (bases.length > 0 && publication !== 'NEW')) return undefined;
  const where = login === 'SSH_KEY' ? ' at the console' : '';
  const hasTeacherVm = teacher !== undefined || create.some(({ role }) => role === 'TEACHER');
  const onVm = hasTeacherVm ? 'the teacher VM before you publish it' : 'each student VM';
  const onTemplate = publication || build ? '' : `, or of template ${vmid} before you deploy`;
  return `${name} has no cloud-init password, so students may be unable to log in${where}. Set one in Proxmox, on the Cloud-Init tab of ${onVm}${onTemplate}.`;
}
