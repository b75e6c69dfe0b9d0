import { useEffect, useState } from 'preact/hooks';
import { Sheet } from '../components/sheet.tsx';
import { findLoginUrl, signIn } from '../live/session.ts';
import { signInTexts as texts } from '../texts/layout.ts';

/** Asks who looks, over the page: what was on it stays. */
export function SignIn({ onSignedIn }: { onSignedIn: () => void }) {
  const [token, setToken] = useState('');
  const [fault, setFault] = useState<string>();
  const [loginUrl, setLoginUrl] = useState<string>();
  useEffect(() => void findLoginUrl().then(setLoginUrl), []);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const refused = await signIn(token.trim());
    setFault(refused);
    if (refused === undefined) onSignedIn();
  };
  return (
    <Sheet title={texts.title}>
      <p>{texts.why}</p>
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
        {fault !== undefined && (
          <p class="notice bad" role="alert">
            {fault}
          </p>
        )}
        <button class="primary">{texts.signIn}</button>{' '}
        {loginUrl && <a href={loginUrl}>{texts.singleSignOn}</a>}
      </form>
    </Sheet>
  );
}
