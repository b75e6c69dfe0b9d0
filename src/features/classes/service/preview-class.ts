import type { ClassContext } from '../class-context.ts';
import type { ClassPlan } from '../plan/class-plan.ts';
import type { CreateClassInput } from './class-input.ts';
import { draftClass } from './create-class.ts';
import { planMachines } from './deploy-class.ts';

/** What a row has before anybody has used the class; no class has the number 0. */
const unused = {
  id: 0,
  state: 'DRAFT',
  generation: 0,
  imported: false,
  joinToken: null,
  joinExpiresAt: null,
  joinNeverExpires: false,
  sourceTemplateId: null,
} as const;

/** What would be made for a class that is not booked yet. Nothing is written. */
export async function previewClass(context: ClassContext, input: CreateClassInput): Promise<ClassPlan> {
  const draft = await draftClass(context, input);
  const { teacher = null, description = null, pool = null, ...row } = await draft(context.store.prisma);
  const now = new Date(context.clock.now());
  const found = { ...unused, ...row, teacher, description, pool, createdAt: now, updatedAt: now };
  return { ...(await planMachines(context, found, {})), takeBack: [] };
}
