import { TriangleAlert } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { getButtonClass } from '../../actions/button-class.ts';
import { HostCommands } from '../../components/snippet.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { canActAs } from '../../live/session.ts';
import { findButton } from './remedy-buttons.ts';
import { execute, RemedySheet } from './remedy-sheet.tsx';

export const remedyFields = graphql(`
  fragment RemedyRow on Remedy {
    label
    caution
    deletesLastCopies
    steps {
      command
      host
      node
      clusterId
      isDestructive
      mutation
      input
    }
  }
`);

type Remedy = ResultOf<typeof remedyFields>;
type Step = Remedy['steps'][number];

interface RemedyProps {
  readonly problem: { readonly title: string; readonly summary: string };
  readonly remedy: Remedy;
  readonly isPreferred: boolean;
}

/** Returns whether the user gets a button for a step, instead of its command. */
export function hasButton(step: Step): boolean {
  const button = findButton(step);
  return button !== undefined && canActAs(button.role);
}

/**
 * Shows a remedy with its caution: as one button if that is all it takes, and otherwise step by step.
 * The steps of an alternative are folded away.
 */
export function RemedyItem({ isAlternative, ...props }: RemedyProps & { isAlternative: boolean }) {
  const { label, steps } = props.remedy;
  const [first] = steps;
  if (first && steps.length === 1 && hasButton(first))
    return (
      <div class="actions">
        <StepButton {...props} step={first} label={label} />
        <Caution remedy={props.remedy} />
      </div>
    );
  if (first && isAlternative)
    return (
      <details>
        <summary>
          {label}
          <Caution remedy={props.remedy} />
        </summary>
        <Steps {...props} steps={steps} />
      </details>
    );
  return (
    <div>
      {label}
      <Caution remedy={props.remedy} />
      <Steps {...props} steps={steps} />
    </div>
  );
}

export function Caution({ remedy: { caution, deletesLastCopies } }: { remedy: Remedy }) {
  if (caution === null) return null;
  return (
    <div class={deletesLastCopies ? 'caution bad' : 'caution'}>
      <TriangleAlert /> {caution}
    </div>
  );
}

/** Shows the commands up to the next button, that button, and then the remaining steps. */
function Steps({ steps, ...props }: RemedyProps & { steps: readonly Step[] }) {
  const index = steps.findIndex(hasButton);
  const step = steps[index];
  if (!step) return <HostCommands commands={steps} label={props.remedy.label} />;
  const isFirst = step === props.remedy.steps[0];
  return (
    <>
      <HostCommands commands={steps.slice(0, index)} label={props.remedy.label} />
      <div class="actions">
        {!isFirst && <small>Then:</small>}
        <StepButton {...props} step={step} isPreferred={props.isPreferred && isFirst} />
      </div>
      <Steps {...props} steps={steps.slice(index + 1)} />
    </>
  );
}

function StepButton({
  problem,
  remedy,
  isPreferred,
  step,
  label,
}: RemedyProps & { step: Step; label?: string }) {
  const [isOpen, setOpen] = useState(false);
  const button = findButton(step);
  const { mutation: name, input, isDestructive } = step;
  if (!button || name === null || input === null) return null;
  const text = label ?? button.label;
  const success = name === 'scanCluster' ? 'Scan finished.' : `Requested: ${text}.`;
  if (!button.needsConfirmation)
    return (
      <ActionButton action={() => execute(name, input)} success={success} isPrimary={isPreferred}>
        {text}
      </ActionButton>
    );
  const sheet = (
    <RemedySheet
      name={name}
      input={input}
      title={problem.title}
      start={text}
      success={success}
      isDestructive={isDestructive}
      summary={problem.summary}
      caution={remedy.caution}
      onClose={() => setOpen(false)}
    />
  );
  return (
    <>
      <button
        type="button"
        class={getButtonClass({ isDestructive, isPreferred })}
        onClick={() => setOpen(true)}
      >
        {text}
      </button>
      {isOpen && sheet}
    </>
  );
}
