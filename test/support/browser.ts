/** What a browser ended at. */
export interface VisitedPage {
  readonly url: string;
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  /** Every address that it was sent to on the way. */
  readonly way: readonly string[];
}

/** As much of a browser as signing in takes: it keeps cookies, and goes where it is sent. */
export class Browser {
  readonly cookies = new Map<string, string>();
  /** Lines that set them, as they came. */
  readonly set: string[] = [];

  /** Opens a page as somebody does who types its address. */
  async open(url: string): Promise<VisitedPage> {
    const way: string[] = [];
    let here = url;
    for (let step = 0; step < 20; step += 1) {
      const response = await this.send(here, { headers: { accept: 'text/html,*/*;q=0.8' } });
      const location = response.headers.get('location');
      const text = await response.text();
      if (location === null)
        return { url: here, status: response.status, headers: response.headers, text, way };
      here = new URL(location, here).href;
      way.push(here);
    }
    throw new Error(`sent round in a circle: ${way.slice(-2).join(' ')}`);
  }

  /** One request, as a page's script sends it. */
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
