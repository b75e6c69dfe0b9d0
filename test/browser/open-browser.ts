import { chromium, type Browser } from 'playwright-core';
import { findProgram } from '../support/find-program.ts';

/** Flags that stop Chromium from contacting external servers. */
const switches = [
  '--disable-gpu',
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
];

/** Path from `CHROMIUM` or `PATH`. Undefined if Chromium is not installed. */
const chromiumPath = findProgram(['chromium', 'chromium-browser', 'google-chrome'], {
  setting: process.env['CHROMIUM'],
});

/** Launches headless Chromium. */
export async function openBrowser(): Promise<Browser> {
  if (chromiumPath === undefined)
    throw new Error('Chromium was not found. Install chromium, or set CHROMIUM to its executable.');
  return chromium.launch({ executablePath: chromiumPath, args: switches });
}
