import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { isPictureName, isPictureSize, picturePath } from '@floodgate/contracts';
import { sendProblem } from '../http/problem.js';
import { noSuchPicture, type Pictures } from './pictures.js';

/** The name of a picture is the hash of its file, so it never changes. Pages of shops and mail programs show it too. */
const headers = {
  'cache-control': 'public, max-age=31536000, immutable',
  'access-control-allow-origin': '*',
  'cross-origin-resource-policy': 'cross-origin',
};

type Route = { Params: { name: string; size?: string } };

/** Serves the uploaded pictures. Like the files of pages, they do not count for rate limits, which buyers need for their reservations. */
export function servePictures(server: FastifyInstance, pictures: Pictures): void {
  const config = { outside: picturePath('*') };
  for (const path of [picturePath(':name'), picturePath(':name/:size')])
    server.get<Route>(path, { config }, async (request, reply) => {
      await send(pictures, request, reply);
      return reply;
    });
}

async function send(pictures: Pictures, request: FastifyRequest<Route>, reply: FastifyReply): Promise<void> {
  const { name, size: wanted } = request.params;
  if (!isPictureName(name) || (wanted !== undefined && !isPictureSize(wanted)))
    return sendProblem(reply, noSuchPicture());
  const size = wanted ?? 'full';
  // The name alone was the tag of the file with its metadata. A cache that has that file gets a new one.
  const etag = `"${name}/${size}"`;
  // All origins get the same answer, so a cache needs only one copy.
  const cached = (): FastifyReply => reply.removeHeader('vary').headers({ ...headers, etag });
  if (request.headers['if-none-match']?.includes(etag)) return void cached().code(304).send();
  const picture = await pictures.get(name, size);
  if (!picture.ok) return sendProblem(reply, picture);
  const { type, content, isFinal } = picture.value;
  if (isFinal) cached();
  else reply.headers({ ...headers, 'cache-control': 'no-store' });
  reply.type(type).send(content);
}
