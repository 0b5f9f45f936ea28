import { OutboundClient } from '@floodgate/platform';
import { readStamp, stampRequest, type TimeStamp } from './time-stamp.js';

const outbound = new OutboundClient({ reach: 'any', timeoutMs: 4_000, bytesMax: 32_768 });

/** @throws if the authority does not answer with a signed stamp of this text */
export async function requestStamp(url: string, text: string): Promise<TimeStamp> {
  const headers = { 'content-type': 'application/timestamp-query' };
  const response = await outbound.request(url, { method: 'POST', headers, body: stampRequest(text) });
  if (response.status !== 200) throw new Error(`status ${response.status}`);
  return readStamp(response.body, text);
}
