import { Snippet } from '../../components/snippet.tsx';
import { session } from '../../live/session.ts';

const initInstruction = 'Run the guided setup in the server’s working directory:';

/** Shows instructions for connecting the first cluster. A test checks the commands against the README. */
export function FirstSteps() {
  const { clusterIds, role, isAnonymous } = session.state.value.data?.viewer ?? {};
  if (clusterIds)
    return (
      <>
        <h1>No cluster is available to you</h1>
        <p>
          Your access is limited to {clusterIds.join(', ')}, but this server has no such cluster. An
          administrator can correct your access.
        </p>
      </>
    );
  if (role !== 'ADMIN' && !isAnonymous)
    return (
      <>
        <h1>No clusters configured</h1>
        <p>An administrator must connect a cluster first.</p>
      </>
    );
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
