/** Preloaded into each server, so that it ends even if the test is killed: that closes its standard input. */
process.stdin
  .on('end', () => process.exit(1))
  .resume()
  .unref();
