/** Brings the generated code and the dashboard up to date, so that the server can run from a checkout. */
await import('./generate.ts');
await import('./build-dashboard.ts');
