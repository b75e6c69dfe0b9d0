/** Renders the documentation as HTML, so that the dashboard's help links work without Internet access. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Marked, Renderer } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';

const styles = join(import.meta.dirname, 'docs.css');
const font = fileURLToPath(
  import.meta.resolve('@fontsource-variable/inter/files/inter-latin-wght-normal.woff2'),
);

/** Copies the `source` directory to `target`, converting each Markdown file to HTML. */
export function renderDocs(source: string, target: string): void {
  for (const path of readdirSync(source, { recursive: true, encoding: 'utf8' })) {
    if (!statSync(join(source, path)).isFile()) continue;
    const content = readFileSync(join(source, path));
    const file = join(target, path.replace(/\.md$/, '.html'));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, path.endsWith('.md') ? renderPage(content.toString(), dirname(path)) : content);
  }
  copyFileSync(styles, join(target, 'docs.css'));
  copyFileSync(font, join(target, 'inter.woff2'));
}

function renderPage(markdown: string, folder: string): string {
  const marked = new Marked(gfmHeadingId(), {
    walkTokens(token) {
      if (token.type === 'link' && !URL.canParse(token.href))
        token.href = token.href.replace(/\.md(?=#|$)/, '.html');
    },
    renderer: {
      // Marked does not support GitHub's alerts, which are quotes that begin with a marker such as `[!WARNING]`.
      blockquote({ tokens }) {
        const body = this.parser
          .parse(tokens)
          .replace(/^<p>\[!([A-Z]+)\]/, '<p><strong class="alert-title">$1</strong>');
        return `<blockquote>${body}</blockquote>\n`;
      },
      // Browsers do not wrap after a slash, so long paths would make a table wider than the page.
      codespan(token) {
        return Renderer.prototype.codespan.call(this, token).replaceAll(/\w\//g, '$&<wbr>');
      },
      // Files outside the documentation are not served, so links to them become plain text.
      link({ href, tokens }) {
        return posix.join(folder, href).startsWith('..') && this.parser.parseInline(tokens);
      },
    },
  });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Template Hub documentation</title>
<link rel="stylesheet" href="${posix.relative(folder, 'docs.css')}">
<nav><a href="${posix.relative(folder, 'README.html')}">Template Hub documentation</a></nav>
<main>${marked.parse(markdown, { async: false })}</main>
</html>`;
}
