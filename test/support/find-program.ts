import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Finds an executable at the path in `setting`, or under one of `names` on the PATH or in `folders`. */
export function findProgram(
  names: readonly string[],
  { setting = '', folders = [] }: { setting?: string | undefined; folders?: readonly string[] },
): string | undefined {
  const directories = [...(process.env['PATH'] ?? '').split(delimiter), ...folders];
  return [setting, ...directories.flatMap((folder) => names.map((name) => join(folder, name)))].find(
    isExecutable,
  );
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return path !== '';
  } catch {
    return false;
  }
}
