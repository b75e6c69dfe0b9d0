import { basename } from 'node:path';
import { z } from 'zod';
import { readFileContent } from './clusters-file.ts';
import { toConfigIssues, type ConfigFault } from './errors.ts';

const withFamilies = z.object({ families: z.unknown() });
const withName = z.object({ name: z.string() });

/** Where families are read, and what checks each. */
interface FamiliesContext {
  readonly file: string;
  readonly schema: z.ZodType | undefined;
  readonly faults: ConfigFault[];
}

/** Reads what a clusters file of the form `{ clusters: […], families: […] }` says of families. */
export function readFamilies({ file, schema, faults }: FamiliesContext): readonly unknown[] {
  // What is wrong with the file itself was told when its clusters were read.
  const { families } = withFamilies.safeParse(readFileContent({ file, required: false }, [])).data ?? {};
  if (families === undefined || families === null) return [];
  const where = `${basename(file)}: families`;
  const list = z.array(z.unknown()).safeParse(families);
  if (!list.success) {
    faults.push({ where, message: 'must be a list: [{"name": …, "originals": …, "version": …}, …]' });
    return [];
  }
  const names = new Set<string>();
  for (const [index, family] of list.data.entries()) {
    const checked = schema?.safeParse(family);
    const place = (key: string) => `${where}[${index}]${key ? `.${key}` : ''}`;
    if (schema && checked?.error) faults.push(...toConfigIssues(checked.error, { schema, where: place }));
    const { name } = withName.safeParse(family).data ?? {};
    if (name === undefined) continue;
    if (names.has(name)) faults.push({ where: place('name'), message: `another family is called ${name}` });
    names.add(name);
  }
  return list.data;
}
