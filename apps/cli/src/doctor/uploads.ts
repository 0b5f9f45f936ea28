import http from 'node:http';
import https from 'node:https';
import { findingsOf, pictureBytesMax, type Finding } from '@floodgate/contracts';
import { requestOf } from '@floodgate/contracts/api';
import { Failure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';

const { ok, warning, failed } = findingsOf('uploads');
const advice = "Raise the proxy's request body limit for the console to at least 6 MB (client_max_body_size in nginx).";
const responseMs = 20_000;

/** Sends as many bytes as the largest picture has, and lets the gateway count them. */
export async function examineUpload(gateway: Gateway): Promise<Finding> {
  const what = `A 5 MB upload to ${gateway.url.host}`;
  try {
    const { bytes } = await gateway.sendBytes('probeUpload', Buffer.alloc(pictureBytesMax));
    return bytes === pictureBytesMax
      ? ok(`${what} succeeded.`)
      : failed(`${what} was cut off after ${bytes} bytes.`, advice);
  } catch (error) {
    if (!(error instanceof Failure) || error.ending === 'interrupted') throw error;
    return failed(`${what} failed (${error.message}).`, advice);
  }
}

/** An operator's token does not count at the merchants' host. So this only asks the proxy whether it would take the length. */
export async function examineMerchantUpload(publicUrl: URL, merchantHost: string, stop: AbortSignal): Promise<Finding> {
  const url = new URL(requestOf('probeUpload', {}).url.slice(1), publicUrl);
  url.hostname = merchantHost;
  const status = await announceUpload(url, stop);
  if (status === 100 || status === 401) return ok(`${url.host} accepts a Content-Length of 5 MB.`);
  if (status === 413) return failed(`A 5 MB upload to ${url.host} was rejected as too large.`, advice);
  return warning(
    `Uploads to ${url.host} could not be checked (${status}).`,
    'Log in there as a merchant and try uploading a 5 MB image.',
  );
}

/** Returns the first status, or the error of the connection. No body is sent. */
function announceUpload(url: URL, stop: AbortSignal): Promise<number | string> {
  const headers = { 'content-length': String(pictureBytesMax), expect: '100-continue' };
  const signal = AbortSignal.any([stop, AbortSignal.timeout(responseMs)]);
  const request = (url.protocol === 'https:' ? https : http).request(url, {
    method: 'POST',
    headers,
    signal,
    agent: false,
  });
  return new Promise<number | string>((resolve) => {
    request.on('continue', () => resolve(100));
    request.on('response', ({ statusCode = 0 }) => resolve(statusCode));
    request.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? 'no response'));
  }).finally(() => request.destroy());
}
