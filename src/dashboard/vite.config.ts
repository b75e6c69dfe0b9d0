import { join } from 'node:path';
import { defineConfig } from 'vite';

/** Builds the dashboard into `dist/dashboard`, which the server serves as static files. */
export default defineConfig({
  root: import.meta.dirname,
  base: './',
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  worker: { format: 'es' },
  build: {
    outDir: join(import.meta.dirname, '..', '..', 'dist', 'dashboard'),
    emptyOutDir: true,
    target: 'es2024',
    // These browsers support light-dark(). The fallback for older ones ignores the theme that the user selects.
    cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
    // The reader of workbooks is that large, but is loaded only when one is imported.
    chunkSizeWarningLimit: 800,
    // The first load needs a single script, so there is nothing to preload.
    modulePreload: false,
    // Never inline assets, because the Content Security Policy blocks data: URLs.
    assetsInlineLimit: 0,
  },
});
