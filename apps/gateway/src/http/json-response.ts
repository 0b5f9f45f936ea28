import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { FastifyReply } from 'fastify';
import { codingsOf } from './codings.js';

/** Far longer than a buyer's usual responses, so a rush spends no time on compression. */
const compressedMin = 65_536;
const compress = promisify(gzip);

/** Sends JSON to one caller. Long texts, such as a sale with thousands of items, are compressed off the main thread. */
export async function sendJson(reply: FastifyReply, value: unknown): Promise<void> {
  const text = JSON.stringify(value);
  reply.header('content-type', 'application/json; charset=utf-8');
  if (text.length >= compressedMin && codingsOf(reply.request.headers['accept-encoding']).has('gzip')) {
    const bytes = await compress(text, { level: 1 });
    reply.header('content-encoding', 'gzip').send(bytes);
  } else reply.send(text);
}
