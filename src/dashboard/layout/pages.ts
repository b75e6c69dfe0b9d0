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
import { canOpen, hasLinks } from '../live/session.ts';

/** The dashboard's top-level pages. Pressing `g` and then a page's `letter` key opens that page. */
export const pages = [
  { path: '/', name: 'Overview', letter: 'o', Icon: LayoutDashboard },
  { path: '/templates', name: 'Templates', letter: 't', Icon: Layers },
  { path: '/families', name: 'Families', letter: 'f', Icon: GitBranch },
  { path: '/runs', name: 'Runs', letter: 'r', Icon: RefreshCw },
  { path: '/links', name: 'Links', letter: 'n', Icon: ArrowLeftRight },
  { path: '/classes', name: 'Classes', letter: 'l', Icon: GraduationCap },
  { path: '/clusters', name: 'Clusters', letter: 'c', Icon: Server },
  { path: '/changes', name: 'Activity', letter: 'h', Icon: History },
  { path: '/settings', name: 'Administration', letter: 's', Icon: Settings },
] as const;

/** Lists the pages to offer to the user. */
export function listPages() {
  return pages.filter(({ path }) => canOpen(path) && (path !== '/links' || hasLinks.value));
}
