/** The final response after all redirects. */
export interface VisitedPage {
  readonly url: string;
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  /** Redirect targets, in order. */
  readonly way: readonly string[];
}

/** A minimal browser for sign-in tests that stores cookies and follows redirects. */
export class Browser {
  readonly cookies = new Map<string, string>();
  /** All Set-Cookie headers received. */
  readonly set: string[] = [];

  /** Navigates to a URL and follows redirects. */
  async open(url: string): Promise<VisitedPage> {
    const way: string[] = [];
    let current = url;
    for (let step = 0; step < 20; step += 1) {
      const response = await this.send(current, { headers: { accept: 'text/html,*/*;q=0.8' } });
      const location = response.headers.get('location');
      const text = await response.text();
      if (location === null)
        return { url: current, status: response.status, headers: response.headers, text, way };
      current = new URL(location, current).href;
      way.push(current);
    }
    throw new Error(`Too many redirects: ${way.slice(-2).join(' ')}`);
  }

  /** Sends one request with cookies, without following redirects. */
  async send(url: string, init: RequestInit = {}): Promise<Response> {
    const headers = new Headers(init.headers);
    if (this.cookies.size > 0)
      headers.set('cookie', [...this.cookies].map(([name, value]) => `${name}=${value}`).join('; '));
    const response = await fetch(url, { ...init, headers, redirect: 'manual' });
    for (const line of response.headers.getSetCookie()) this.#keep(line);
    return response;
  }

  #keep(line: string): void {
    this.set.push(line);
    const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(line) ?? [];
    if (value === '' || /max-age=0/i.test(line)) this.cookies.delete(name);
    else this.cookies.set(name, value);
  }
}
