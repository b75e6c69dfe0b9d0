import { effect, signal } from '@preact/signals';

/** Light or dark: as the system has it, unless somebody chose here. */
export type ColorScheme = 'system' | 'light' | 'dark';

const storageKey = 'template-hub-scheme';

export const scheme = signal<ColorScheme>(readStoredScheme());

/** Shows the page in the chosen scheme, and keeps the choice in this browser. */
export function applyColorScheme(): void {
  effect(() => {
    const chosen = scheme.value;
    document.documentElement.style.colorScheme = chosen === 'system' ? 'light dark' : chosen;
    if (chosen === 'system') localStorage.removeItem(storageKey);
    else localStorage.setItem(storageKey, chosen);
  });
}

function readStoredScheme(): ColorScheme {
  const chosen = localStorage.getItem(storageKey);
  return chosen === 'light' || chosen === 'dark' ? chosen : 'system';
}
