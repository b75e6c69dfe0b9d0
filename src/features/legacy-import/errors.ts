import { HubError } from '../../lib/hub-error.ts';

/** The file cannot be read or is not a database of the legacy application. */
export class LegacyFileError extends HubError {}
