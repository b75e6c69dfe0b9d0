/** Classifies the types of a guest's tasks by their effect on its disks. */

export const cloneTypes: readonly string[] = ['qmclone', 'vzclone'];
const moveTypes = new Set(['qmmove', 'move_volume']);
const migrationTypes = new Set(['qmigrate', 'vzmigrate', 'hamigrate']);
const readOnlyTypes = new Set([...cloneTypes, 'vzdump']);

/** Returns whether tasks of this type move one disk to another storage. */
export function isDiskMove(type: string): boolean {
  return moveTypes.has(type);
}

/** Returns whether tasks of this type take a guest to another node, whose history has the tasks that follow. */
export function isMigration(type: string): boolean {
  return migrationTypes.has(type);
}

/** Returns whether tasks of this type leave a guest on its node, and the data on its disks as it is. */
export function preservesContent(type: string): boolean {
  return readOnlyTypes.has(type) || isDiskMove(type);
}

/** Returns whether tasks of this type enlarge a disk. */
export function isResize(type: string): boolean {
  return type === 'resize';
}
