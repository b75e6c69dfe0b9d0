import { HubError } from '../../lib/hub-error.ts';

/** The error thrown when an import file is unreadable or is not a legacy database. */
export class LegacyFileError extends HubError {}
