import { effect, signal } from '@preact/signals';

export type ColorScheme = 'system' | 'light' | 'dark';

const storageKey = 'template-hub-scheme';

export const scheme = signal<ColorScheme>(readStoredScheme());

/** Applies the selected color scheme and saves it in local storage whenever it changes. */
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
