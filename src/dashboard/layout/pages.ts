import {
  ArrowLeftRight,
  GitBranch,
  GraduationCap,
  History,
  Layers,
  LayoutDashboard,
  RefreshCw,
  Server,
  Settings,
} from 'lucide-preact';
import { layoutTexts as texts } from '../texts/layout.ts';

const { library, replication, teaching, system } = texts.groups;

/** The dashboard's top-level pages. Pressing `g` and then a page's `letter` key opens that page. */
export const pages = [
  { path: '/', name: texts.overview, letter: 'o', Icon: LayoutDashboard, group: '' },
  { path: '/templates', name: texts.templates, letter: 't', Icon: Layers, group: library },
  { path: '/families', name: texts.families, letter: 'f', Icon: GitBranch, group: library },
  { path: '/runs', name: texts.runs, letter: 'r', Icon: RefreshCw, group: replication },
  { path: '/links', name: texts.links, letter: 'n', Icon: ArrowLeftRight, group: replication },
  { path: '/classes', name: texts.classes, letter: 'l', Icon: GraduationCap, group: teaching },
  { path: '/clusters', name: texts.clusters, letter: 'c', Icon: Server, group: system },
  { path: '/changes', name: texts.changes, letter: 'h', Icon: History, group: system },
  { path: '/settings', name: texts.settings, letter: 's', Icon: Settings, group: system },
] as const;
