import { useEffect, useState } from 'preact/hooks';
import { useAction } from '../actions/action.tsx';
import { Feedback } from '../actions/feedback.tsx';
import { Sheet } from '../components/sheet.tsx';
import { hasFailed } from '../live/outcome.ts';
import { findSignInOptions, session, signIn, type SignInOptions } from '../live/session.ts';

/** Shows the sign-in form in front of the page, which it hides but preserves. */
export function SignIn({ onSignedIn }: { onSignedIn: () => void }) {
  const [token, setToken] = useState('');
  const { failure, run } = useAction({ showsFailure: true });
  const [{ loginUrl, advice }, setOptions] = useState<SignInOptions>({});
  // If the first request was lost, the next attempt to sign in repeats it.
  useEffect(() => void findSignInOptions().then(setOptions), [failure]);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (!hasFailed(await run(() => signIn(token)))) onSignedIn();
  };
  const wasSignedIn = session.state.value.data?.viewer.isAnonymous === false;
  const reason = wasSignedIn
    ? 'Your session has ended. Sign in again.'
    : 'This server requires authentication.';
  return (
    <Sheet title="Sign in" layout="cover">
      <p>{advice ?? reason}</p>
      <form onSubmit={(event) => void submit(event)}>
        <label class="field">
          Token
          <input
            name="token"
            type="password"
            required
            autocomplete="current-password"
            aria-describedby="hint"
            value={token}
            onInput={({ currentTarget }) => setToken(currentTarget.value)}
          />
          <small id="hint">Use the token from the setup, or run “template-hub token create”.</small>
        </label>
        <Feedback outcome={failure} />
        <button class="primary">Sign in</button>{' '}
        {loginUrl && <a href={loginUrl}>Sign in with single sign-on</a>}
      </form>
    </Sheet>
  );
}
