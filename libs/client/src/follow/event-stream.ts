/**
 * The `data` of each event; empty for a comment. It reads only what the gateway writes, because this package has no
 * dependencies, and `EventSource` can't send a token.
 */
export async function* eventsIn(reader: ReadableStreamDefaultReader<Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let text = '';
  // Not `for await`: Safari cannot iterate a stream.
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    text += decoder.decode(chunk.value, { stream: true });
    const events = text.split('\n\n');
    text = events.pop() ?? '';
    for (const event of events) yield /^data: ?(.*)$/m.exec(event)?.[1] ?? '';
  }
}
