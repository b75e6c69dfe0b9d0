/** Prisma generator for the table names of each model, which Prisma Client does not expose. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import helper from '@prisma/generator-helper';

helper.generatorHandler({
  onManifest: () => ({ prettyName: 'Table names' }),
  onGenerate: async ({ dmmf, generator }) => {
    const file = generator.output?.value;
    if (!file) throw new TypeError(`Generator ${generator.name} has no output. Set it in schema.prisma.`);
    const tables = dmmf.datamodel.models.map((model) => ({
      model: model.name,
      name: model.dbName ?? model.name,
    }));
    const type = '{ model: string; name: string }[]';
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, `export const tableNames: ${type} = ${JSON.stringify(tables, null, 2)};\n`);
  },
});
