/** How the dashboard and the CLI search for templates by name. */
import type { Integrity } from '../../prisma/types.ts';

const integrities: Integrity[] = [
  'DISK_MISSING',
  'MODIFIED',
  'OUTDATED',
  'UNTRUSTED',
  'UNVERIFIED',
  'VERIFIED',
];

/** Builds a `TemplateWhere` for a name. It asks for every integrity, so that withdrawn templates match their versioned name. */
export function whereAnyName(name: { eq: string } | { contains: string }) {
  return { name, integrity: { in: integrities } };
}
