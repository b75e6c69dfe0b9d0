import { EventSourceParserStream, type EventSourceMessage } from 'eventsource-parser/stream';

/** Yields the server-sent events of a response body. Uses a reader because Safari cannot iterate over streams. */
export async function* readEvents(body: NonNullable<Response['body']>): AsyncGenerator<EventSourceMessage> {
  const reader = body
    .pipeThrough(new TextDecoderStream())
    .pipeThrough(new EventSourceParserStream())
    .getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    await reader.cancel();
  }
}
