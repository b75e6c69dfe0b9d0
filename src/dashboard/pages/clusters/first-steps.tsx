import { Snippet } from '../../components/snippet.tsx';
import { firstSteps, firstStepsTexts as texts } from '../../texts/overview.ts';

/** Shows instructions for connecting the first cluster. */
export function FirstSteps() {
  return (
    <>
      <h1>{texts.title}</h1>
      <p>{texts.description}</p>
      <ol class="steps">
        <li>
          <p>{texts.init}</p>
          <Snippet text={firstSteps.init} label={texts.init} />
        </li>
        <li>
          <p>{texts.start}</p>
          <Snippet text={firstSteps.start} label={texts.start} />
          <small>{texts.checkout}</small>
        </li>
      </ol>
    </>
  );
}
