import type { RawParameters } from '../api/call.ts';
import { HttpError } from '../errors.ts';

/** The fields that may precede the file, in the only order that Proxmox can parse. */
const fieldOrder = ['content', 'checksum-algorithm', 'checksum'];

export interface Upload {
  readonly fields: RawParameters;
  readonly file: Buffer;
}

/** Returns the boundary of a `multipart/form-data` content type, or undefined for any other type. */
export function readBoundary(contentType = ''): string | undefined {
  return /^multipart\/form-data\s*;\s*boundary="?([^";]+)/i.exec(contentType)?.[1];
}

/** Parses the body of an upload. Like Proxmox, ignores everything after the file. */
export function parseUpload(body: Buffer, boundary: string): Upload {
  const fields = new Map<string, string>();
  const delimiter = `\r\n--${boundary}`;
  let allowed = fieldOrder;
  for (let at = body.indexOf(`--${boundary}`); at >= 0;) {
    const start = body.indexOf('\r\n\r\n', at);
    const end = start < 0 ? -1 : body.indexOf(delimiter, start + 4);
    if (end < 0) break;
    const head = body.toString('utf8', at, start);
    const [, name = '', filename] = /form-data; name="(.*?)"(?:; filename="(.*?)")?/.exec(head) ?? [];
    const value = body.subarray(start + 4, end);
    if (filename !== undefined) {
      if (name === 'filename') return { fields: fields.set(name, filename), file: value };
      const text = `wrong field name '${name}' for file upload, expected 'filename' at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1325.`;
      throw new HttpError(500, text, `${text}\n`);
    }
    if (!allowed.includes(name)) break;
    allowed = allowed.slice(allowed.indexOf(name) + 1);
    fields.set(name, value.toString());
    at = end + delimiter.length;
  }
  throw new HttpError(400, 'Bad Request');
}
