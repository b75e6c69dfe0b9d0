import { basename } from 'node:path';
import { z } from 'zod';
import { readFileContent } from './clusters-file.ts';
import { toConfigIssues, type ConfigIssue } from './errors.ts';

const withFamilies = z.object({ families: z.unknown() });
const withName = z.object({ name: z.string() });

interface FamiliesContext {
  readonly file: string;
  readonly schema: z.ZodType | undefined;
  readonly issues: ConfigIssue[];
}

/** Reads and validates the `families` section of the clusters file. */
export function readFamilies({ file, schema, issues }: FamiliesContext): readonly unknown[] {
  // File-level issues were already reported while reading the clusters.
  const { families } = withFamilies.safeParse(readFileContent({ file, required: false }, [])).data ?? {};
  if (families === undefined || families === null) return [];
  const where = `${basename(file)}: families`;
  const list = z.array(z.unknown()).safeParse(families);
  if (!list.success) {
    issues.push({ where, message: 'must be a list: [{"name": …, "originals": …, "version": …}, …]' });
    return [];
  }
  const names = new Set<string>();
  for (const [index, family] of list.data.entries()) {
    const checked = schema?.safeParse(family);
    const locate = (key: string) => `${where}[${index}]${key ? `.${key}` : ''}`;
    if (schema && checked?.error) issues.push(...toConfigIssues(checked.error, { schema, where: locate }));
    const { name } = withName.safeParse(family).data ?? {};
    if (name === undefined) continue;
    if (names.has(name)) issues.push({ where: locate('name'), message: `duplicate family name ${name}` });
    names.add(name);
  }
  return list.data;
}
