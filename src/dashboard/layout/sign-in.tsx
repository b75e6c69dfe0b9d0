import { useEffect, useState } from 'preact/hooks';
import { Sheet } from '../components/sheet.tsx';
import { findSignInOptions, signIn, type SignInOptions } from '../live/session.ts';

/** Shows the sign-in form as an overlay, preserving page state. */
export function SignIn({ onSignedIn }: { onSignedIn: () => void }) {
  const [token, setToken] = useState('');
  const [failure, setFailure] = useState<string>();
  const [{ loginUrl, advice }, setOptions] = useState<SignInOptions>({});
  useEffect(() => void findSignInOptions().then(setOptions), []);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const message = await signIn(token.trim());
    setFailure(message);
    if (message === undefined) onSignedIn();
  };
  return (
    <Sheet title="Sign in">
      <p>{advice ?? 'This server requires authentication.'}</p>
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
        {failure !== undefined && (
          <p class="notice bad" role="alert">
            {failure}
          </p>
        )}
        <button class="primary">Sign in</button>{' '}
        {loginUrl && <a href={loginUrl}>Sign in with single sign-on</a>}
      </form>
    </Sheet>
  );
}
