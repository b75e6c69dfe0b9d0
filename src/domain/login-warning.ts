/** The words that identify the login warning among the warnings of a class plan, which have no codes. */
export const loginWarningPhrase = 'has no cloud-init password';
