import type { GuestKind } from '../../../src/proxmox/guests/address.ts';
import { Administrator } from './administrator.ts';
import { expectAgreement } from './aftermath.ts';
import { describeFailure } from './diagnosis.ts';
import { HeadlineWatch, type Expectations } from './headline-watch.ts';
import type { LabSettings, OpenLab } from './lab.ts';

/** Something that people do to templates on an ordinary day. */
export interface Workflow extends LabSettings, Expectations {
  readonly title: string;
  /** The title of the workflow of which this is a variant, such as one over a link. */
  readonly variantOf?: string;
  /** Whether it is also run with a container. */
  readonly hasContainer?: boolean;
  /** The only pattern with which it is run. By default, it is run with both. */
  readonly namePattern?: Variant['namePattern'];
  /** What it needs that a test cannot have on a real cluster, such as `a power cut`. */
  readonly needsSimulatorFor?: string;
  /** Whether it makes a backup, which on a real cluster it does only with a container. */
  readonly hasBackup?: boolean;
  /** Whether the headline is checked only once things have settled, usually because it must cause warnings. */
  readonly isAccident?: boolean;
  /** Whether an old original outlasts its rebuild for a while. That is a warning if replicas have its name. */
  readonly buildsBeside?: boolean;
  /** Whether each installation and test takes 45 minutes. */
  readonly isSlow?: boolean;
  /** Throws if users do not get what they expect. */
  run(admin: Administrator): Promise<void>;
}

type Titles = Pick<Workflow, 'title' | 'variantOf'>;

/** Returns the titles of a workflow's variant. `difference` is a phrase such as `over a link`. */
export function nameVariant({ title, variantOf = title }: Titles, difference: string): Titles {
  return { title: `${title}, ${difference}`, variantOf };
}

export function alsoOverLink(workflow: Workflow): Workflow[] {
  const titles = nameVariant(workflow, 'over a link');
  return [
    workflow,
    { ...workflow, ...titles, hasLink: true, hasContainer: false, needsSimulatorFor: 'a link' },
  ];
}

export function markAsAccident(workflow: Workflow): Workflow {
  return { ...workflow, isAccident: true };
}

export interface Variant {
  readonly kind: GuestKind;
  readonly namePattern: '<name>-replica' | '<name>';
}

/** Lists the variants of a workflow: with the default names and with those of the originals, for each kind of guest. */
function listVariants({ hasContainer, namePattern: only }: Workflow): Variant[] {
  const kinds: GuestKind[] = hasContainer ? ['qemu', 'lxc'] : ['qemu'];
  const patterns: Variant['namePattern'][] = only ? [only] : ['<name>-replica', '<name>'];
  return kinds.flatMap((kind) => patterns.map((namePattern) => ({ kind, namePattern })));
}

export interface TestCase {
  readonly title: string;
  readonly workflow: Workflow;
  readonly variant: Variant;
}

/** Lists each variant of each workflow, under a title such as `replicate at startup (qemu, <name>)`. */
export function listCases(workflows: readonly Workflow[]): TestCase[] {
  return workflows.flatMap((workflow) =>
    listVariants(workflow).map((variant) => {
      const title = `${workflow.title} (${variant.kind}, ${variant.namePattern})`;
      return { title, workflow, variant };
    }),
  );
}

/** Runs a variant of a workflow in a lab of its own. If it fails, the error lists the guests, problems and last tasks. */
export async function runWorkflow(
  workflow: Workflow,
  { kind, namePattern }: Variant,
  openLab: OpenLab,
): Promise<void> {
  const policy = { ...workflow.policy, ...(namePattern === '<name>' && { namePattern }) };
  const lab = await openLab({ ...workflow, policy });
  try {
    const { warnings = [], buildsBeside } = workflow;
    const declared = buildsBeside && namePattern === '<name>' ? [...warnings, 'SAME_NAME_OLDER'] : warnings;
    const headline = workflow.isAccident
      ? undefined
      : new HeadlineWatch(lab, { ...workflow, warnings: declared });
    const replicaSuffix = namePattern.replace('<name>', '');
    const admin = new Administrator(lab, { kind, replicaSuffix, isSlow: workflow.isSlow, headline });
    await workflow.run(admin);
    await admin.undo.check();
    for (const name of admin.names) await expectAgreement(lab, name);
    await headline?.finish();
    const defects = lab.database?.listMessageDefects() ?? [];
    if (defects.length > 0) throw new Error(defects.join('\n'));
  } catch (error) {
    throw new Error(await describeFailure(lab, error), { cause: error });
  } finally {
    await lab.close();
  }
}
