import { chromium, type Browser } from 'playwright-core';
import { findProgram } from '../support/find-program.ts';

/** What keeps a browser from looking for its maker's servers. */
const switches = [
  '--disable-gpu',
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
];

/** Where Chromium is: CHROMIUM, or on the PATH; undefined where this machine has none. */
const chromiumPath = findProgram(['chromium', 'chromium-browser', 'google-chrome'], {
  setting: process.env['CHROMIUM'],
});

/** Starts Chromium without a window. */
export async function openBrowser(): Promise<Browser> {
  if (chromiumPath === undefined)
    throw new Error('Chromium was not found. Install chromium, or set CHROMIUM to its executable.');
  return chromium.launch({ executablePath: chromiumPath, args: switches });
}
