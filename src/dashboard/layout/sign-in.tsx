import { useEffect, useState } from 'preact/hooks';
import { Sheet } from '../components/sheet.tsx';
import { findLoginUrl, signIn } from '../live/session.ts';
import { signInTexts as texts } from '../texts/layout.ts';

/** Shows the sign-in form as an overlay, preserving page state. */
export function SignIn({ onSignedIn }: { onSignedIn: () => void }) {
  const [token, setToken] = useState('');
  const [failure, setFailure] = useState<string>();
  const [loginUrl, setLoginUrl] = useState<string>();
  useEffect(() => void findLoginUrl().then(setLoginUrl), []);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const message = await signIn(token.trim());
    setFailure(message);
    if (message === undefined) onSignedIn();
  };
  return (
    <Sheet title={texts.title}>
      <p>{texts.description}</p>
      <form onSubmit={(event) => void submit(event)}>
        <label class="field">
          {texts.token}
          <input
            name="token"
            type="password"
            required
            autocomplete="current-password"
            aria-describedby="hint"
            value={token}
            onInput={({ currentTarget }) => setToken(currentTarget.value)}
          />
          <small id="hint">{texts.tokenHint}</small>
        </label>
        {failure !== undefined && (
          <p class="notice bad" role="alert">
            {failure}
          </p>
        )}
        <button class="primary">{texts.signIn}</button>{' '}
        {loginUrl && <a href={loginUrl}>{texts.singleSignOn}</a>}
      </form>
    </Sheet>
  );
}
