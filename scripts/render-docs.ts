/** Renders the documentation as HTML, so that the dashboard's help links work without Internet access. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { Marked } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';

const styles = `:root { color-scheme: light dark; font: 1rem/1.6 system-ui, sans-serif }
body { max-width: 56rem; margin: 2rem auto; padding: 0 1rem }
img { max-width: 100% }
pre { padding: 1rem; overflow: auto; border-radius: 0.5rem; background: #8882 }
table { display: block; overflow: auto; border-collapse: collapse }
th, td { padding: 0.4rem 0.75rem; border: 1px solid #8885; text-align: start }`;

/** Copies the `source` directory to `target`, converting each Markdown file to HTML. */
export function renderDocs(source: string, target: string): void {
  for (const path of readdirSync(source, { recursive: true, encoding: 'utf8' })) {
    if (!statSync(join(source, path)).isFile()) continue;
    const content = readFileSync(join(source, path));
    const file = join(target, path.replace(/\.md$/, '.html'));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, path.endsWith('.md') ? renderPage(content.toString(), dirname(path)) : content);
  }
  writeFileSync(join(target, 'docs.css'), styles);
}

function renderPage(markdown: string, folder: string): string {
  const marked = new Marked(gfmHeadingId(), {
    walkTokens(token) {
      if (token.type === 'link' && !URL.canParse(token.href))
        token.href = token.href.replace(/\.md(?=#|$)/, '.html');
    },
    renderer: {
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
