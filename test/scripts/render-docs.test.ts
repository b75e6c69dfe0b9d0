import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { renderDocs } from '../../scripts/render-docs.ts';

function render(markdown: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'hub-docs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'page.md'), markdown);
  renderDocs(folder, join(folder, 'html'));
  return readFileSync(join(folder, 'html', 'page.html'), 'utf8');
}

test('an alert gets a title instead of its marker, and keeps its links', () => {
  const html = render('> [!WARNING]\n> Make a [backup](backup.md).');
  expect(html).toContain('<strong class="alert-title">WARNING</strong>');
  expect(html).toContain('<a href="backup.html">backup</a>');
  expect(html).not.toContain('[!');
});

test('a path may wrap after a slash, and stays escaped', () => {
  expect(render('`/vms/<vmid>`')).toContain('<code>/vms/<wbr>&lt;vmid&gt;</code>');
});
