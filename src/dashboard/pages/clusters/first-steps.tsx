import { Snippet } from '../../components/snippet.tsx';

const initInstruction = 'Run the guided setup in the server’s working directory:';

/** Shows instructions for connecting the first cluster. A test checks the commands against the README. */
export function FirstSteps() {
  return (
    <>
      <h1>No clusters configured</h1>
      <p>With the Debian package, only the first step is needed. Run it as root.</p>
      <ol class="steps">
        <li>
          <p>{initInstruction}</p>
          <Snippet text="template-hub init" label={initInstruction} />
        </li>
        <li>
          <p>Stop this server and start it again:</p>
          <Snippet text="template-hub serve" label="Stop this server and start it again:" />
        </li>
      </ol>
    </>
  );
}
