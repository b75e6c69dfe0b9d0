import { parameterError, serverError } from '../errors.ts';
import { requireActive } from '../storage/access.ts';
import { downloadFile, type FileTarget, uploadFile } from '../storage/files.ts';
import { readFileFormat } from '../storage/volume-names.ts';
import { type Download, readPort, visit } from '../web.ts';
import { type ApiCall, forkWorker, type Handlers } from './call.ts';

/** Creates the handlers that put files on a storage. */
export function createFileHandlers(download: Download): Handlers {
  return {
    'GET /nodes/{node}/query-url-metadata': (call) => queryMetadata(call, download),
    'POST /nodes/{node}/storage/{storage}/download-url': (call) => startDownload(call, download),
    'POST /nodes/{node}/storage/{storage}/upload': startUpload,
  };
}

const connectionErrors = {
  'unknown-host': 'Temporary failure in name resolution',
  refused: 'Connection refused',
  untrusted: 'certificate verify failed',
} as const;

async function queryMetadata({ parameters }: ApiCall, download: Download): Promise<object> {
  const url = parameters.require('url');
  const verifyCertificates = parameters.flag('verify-certificates') ?? true;
  const { last } = await visit(download, url, { method: 'HEAD', verifyCertificates });
  const { result } = last;
  if (typeof result === 'string') {
    const address = `${last.url.hostname}:${readPort(last.url)}`;
    throw serverError(
      `invalid server response: '500 Can't connect to ${address} (${connectionErrors[result]})'`,
    );
  }
  if (result.status !== 200)
    throw serverError(`invalid server response: '${result.status} ${result.reason}'`);
  const filename = url.split('?')[0]?.split('/').at(-1);
  return { filename, size: result.size, ...(result.contentType ? { mimetype: result.contentType } : {}) };
}

function startDownload(call: ApiCall, download: Download): Promise<string> {
  const { parameters } = call;
  const target = readTarget(call, (content) => `is not configured for content-type '${content}'`);
  const source = {
    download,
    url: parameters.require('url'),
    verifyCertificates: parameters.flag('verify-certificates') ?? true,
    compression: parameters.text('compression'),
  };
  const id = target.name.slice(target.content.length + 1);
  return forkWorker(call, { type: 'download', id }, (work) => downloadFile(work, target, source));
}

/** Starts the copy on the node that received the request, even if another node stores the file. */
function startUpload(call: ApiCall): Promise<string> {
  const { cluster, parameters, upload } = call;
  const named = parameters.require('node');
  const node = named === 'localhost' ? call.node : cluster.requireNode(named).name;
  if (!cluster.canReach(call.node, node)) throw serverError(`can't activate storage on node '${node}'`);
  const target = readTarget({ ...call, node }, (content) => `does not support '${content}' content`);
  if (!upload) throw serverError('missing temporary file name');
  return forkWorker(call, { type: 'imgcopy', id: '' }, (work) =>
    uploadFile({ ...work, node }, target, upload),
  );
}

function readTarget(
  { cluster, node, parameters }: ApiCall,
  describeRefusal: (content: string) => string,
): FileTarget {
  const storage = requireActive(cluster, parameters.require('storage'), node);
  const content = parameters.require('content');
  if (!storage.content.includes(content))
    throw serverError(`storage '${storage.id}' ${describeRefusal(content)}`);
  const filename = parameters.require('filename').replace(/^.*[/\\]/, '');
  const name = `${content}/${filename.replaceAll(/[^\w.-]/g, '_')}`;
  const format = readFileFormat(name);
  if (format === undefined || (format === 'tar' && cluster.behaviourOn(node).major < 9)) {
    const issue = content === 'import' ? 'invalid filename or wrong extension' : 'wrong file extension';
    throw parameterError({ filename: issue });
  }
  const expected = parameters.text('checksum');
  const algorithm = parameters.require('checksum-algorithm');
  return {
    storage,
    content,
    name,
    format,
    checksum: expected === undefined ? undefined : { algorithm, expected },
  };
}
