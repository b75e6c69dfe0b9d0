import type { Options } from 'csv-stringify/sync';

/** The options of `csv-stringify` for every CSV file that we write. No text becomes a formula in a spreadsheet. */
export const csvOptions: Options = {
  escape_formulas: true,
  quoted_match: /[;\t\r\n]/,
  cast: {
    // A spreadsheet that splits at semicolons or tabs ignores the quotes, so a cell can also start within a value.
    string: (value) => value.replaceAll(/[;\t\r\n](?=[\s"]*[-=+@－＝＋＠])/g, "$&'"),
  },
};
