/** The requests of a teacher during one term. Each is repeated until the simulator shows its result. */
import type { ClassRow } from '../../../../src/features/classes/model.ts';
import type { ClassResult } from '../../../../src/features/classes/operations/submission.ts';
import type { ClassService } from '../../../../src/features/classes/service.ts';
import type { GuestState } from '../../../../src/simulator/state.ts';
import { className, students, teacher, type PublishingOracle } from './oracle.ts';

export interface Stage {
  name: string;
  /** The VMs that the teacher agrees to lose. */
  confirmed?: readonly string[];
  isDone(row: ClassRow): boolean;
  request(service: ClassService, row: ClassRow): Promise<ClassResult>;
}

const trigger = 'COMMAND';
const confirm = className;

/**
 * Yields the stages in order.
 *
 * @param running - Whether the teacher VM is running before each publication.
 */
export function* listStages(oracle: PublishingOracle, running: readonly boolean[]): Generator<Stage> {
  yield {
    name: 'teacher deployment',
    isDone: ({ state }) => state === 'READY',
    request: (service, { id }) => service.deployClass({ classId: id, teacherOnly: true, trigger }),
  };
  for (const name of students) if (oracle.findVm(name)) oracle.report('duplicates', `${name} is unpublished`);
  yield publish(oracle, 1, running[0]);
  yield publish(oracle, 2, running[1]);
  yield reset(oracle, 'reset of one', students.slice(0, 1), { numbers: [1] });
  // This publication removes the bases of revision 2 on the nodes without the first student.
  yield publish(oracle, 3, running[2]);
  yield reset(oracle, 'reset of the teacher', [teacher], { teacher: true });
  yield reset(oracle, 'reset of all', students, { all: true });
  yield {
    name: 'removal of old bases',
    isDone: () => !oracle.hasOldBase(),
    request: (service, { id }) => service.deployClass({ classId: id, trigger }),
  };
  yield {
    name: 'deletion',
    confirmed: [teacher, ...students],
    isDone: ({ state }) => state === 'DELETED',
    request: (service, { id }) => service.deleteClass({ classId: id, confirm, trigger }),
  };
}

function publish(oracle: PublishingOracle, revision: number, running: boolean | undefined): Stage {
  return {
    name: `publication ${revision}`,
    isDone: ({ state }) =>
      oracle.revision === revision && state === 'READY' && students.every((name) => oracle.findVm(name)),
    request: async (service, { id: classId }) => {
      if (oracle.revision === revision) return service.deployClass({ classId, trigger });
      // New content for each attempt reveals a base that an earlier attempt left behind.
      await oracle.edit(teacher, running);
      return service.publishClass({ classId, confirm, trigger });
    },
  };
}

function reset(
  oracle: PublishingOracle,
  name: string,
  confirmed: readonly string[],
  selection: { numbers?: number[]; all?: true; teacher?: true },
): Stage {
  const earlier = confirmed.flatMap((vm): GuestState | [] => oracle.findVm(vm) ?? []);
  // A deployment recreates the VMs that a failed reset has removed.
  const isReplaced = () => earlier.every((vm) => oracle.wasReplaced(vm));
  const isComplete = () => confirmed.every((vm) => oracle.findVm(vm));
  return {
    name,
    confirmed,
    isDone: ({ state }) => state === 'READY' && isReplaced(),
    request: (service, { id: classId }) =>
      isReplaced() || !isComplete()
        ? service.deployClass({ classId, trigger })
        : service.resetStudents({ classId, ...selection, confirm, trigger }),
  };
}
