/** Announces a stage of the build. It goes to the standard error, because the standard output lists the results. */
export function printStage(description: string): void {
  process.stderr.write(`${description}...\n`);
}
