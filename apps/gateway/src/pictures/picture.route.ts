import type { FastifyInstance } from 'fastify';
import { picturePath } from '@floodgate/contracts';
import { sendProblem } from '../http/problem.js';
import type { Pictures } from './pictures.js';

/** The name of a picture is the hash of its content, so it never changes. Pages of shops and mail programs show it too. */
const headers = {
  'cache-control': 'public, max-age=31536000, immutable',
  'access-control-allow-origin': '*',
  'cross-origin-resource-policy': 'cross-origin',
};

/** Serves the uploaded pictures. Like the files of pages, they do not count for rate limits, which buyers need for their reservations. */
export function servePictures(server: FastifyInstance, pictures: Pictures): void {
  const config = { outside: picturePath('*') };
  server.get<{ Params: { name: string } }>(picturePath(':name'), { config }, async (request, reply) => {
    const { name } = request.params;
    const picture = await pictures.get(name);
    if (!picture.ok) {
      sendProblem(reply, picture);
      return reply;
    }
    const etag = `"${name}"`;
    // All origins get the same answer, so a cache needs only one copy.
    reply.removeHeader('vary').headers({ ...headers, etag });
    if (request.headers['if-none-match']?.includes(etag)) return reply.code(304).send();
    return reply.type(picture.value.type).send(picture.value.content);
  });
}
