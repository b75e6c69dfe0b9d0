import { Snippet } from '../../components/snippet.tsx';

const initInstruction = 'Run the guided setup in the server’s working directory:';

/** Shows instructions for connecting the first cluster. A test checks the commands against the README. */
export function FirstSteps() {
  return (
    <>
      <h1>No clusters configured</h1>
      <p>Connect your first cluster in two steps. With the Debian package, “template-hub init” does both.</p>
      <ol class="steps">
        <li>
          <p>{initInstruction}</p>
          <Snippet text="hub init" label={initInstruction} />
        </li>
        <li>
          <p>Stop this server and start it again:</p>
          <Snippet text="hub serve" label="Stop this server and start it again:" />
          <small>In a source checkout, use “npm run -s hub --” instead of “hub”.</small>
        </li>
      </ol>
    </>
  );
}
