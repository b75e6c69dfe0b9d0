import { layoutTexts as texts } from '../texts/layout.ts';

/** The dashboard's top-level pages. Pressing `g` and then a page's `letter` key opens that page. */
export const pages = [
  { path: '/', name: texts.overview, letter: 'o' },
  { path: '/templates', name: texts.templates, letter: 't' },
  { path: '/runs', name: texts.runs, letter: 'r' },
  { path: '/clusters', name: texts.clusters, letter: 'c' },
  { path: '/families', name: texts.families, letter: 'f' },
  { path: '/classes', name: texts.classes, letter: 'l' },
  { path: '/changes', name: texts.changes, letter: 'h' },
  { path: '/settings', name: texts.settings, letter: 's' },
] as const;
