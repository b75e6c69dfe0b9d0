import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { saveFamilies } from '../../../../src/cli/commands/init/images.ts';
import { defineImageFamily } from '../../../../src/features/builds/image-family.ts';
import { familySchema } from '../../../../src/features/families/index.ts';
import { createTempFolder, createTestContext } from '../../support.ts';

const define = (user: string) =>
  familySchema.parse(defineImageFamily('debian-13', { image: 'debian-13', cluster: 'lab', user }));

test('the setup refuses to replace a family that was saved while it ran', async () => {
  const { folder, remove } = createTempFolder();
  onTestFinished(remove);
  const context = {
    ...createTestContext({ folder }),
    options: {},
    isInteractive: false,
    stdout: new PassThrough(),
    stderr: new PassThrough(),
    signal: new AbortController().signal,
  };
  await saveFamilies(context, [define('alice')]);
  await expect(saveFamilies(context, [define('bob')])).rejects.toMatchObject({ code: 'FAMILY_EXISTS' });
});
