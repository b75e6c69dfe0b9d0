import { join } from 'node:path';
import { defineConfig } from 'vite';

/** Builds the dashboard into `dist/dashboard`, whose files the server sends as they are. */
export default defineConfig({
  root: import.meta.dirname,
  base: '/',
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  worker: { format: 'es' },
  build: {
    outDir: join(import.meta.dirname, '..', '..', 'dist', 'dashboard'),
    emptyOutDir: true,
    target: 'es2024',
    // One script: nothing to load before it.
    modulePreload: false,
    // What is part of a style or script is a file of its own: the page's policy allows no data.
    assetsInlineLimit: 0,
  },
});
