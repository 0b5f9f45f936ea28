import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { isPictureName, isPictureSize, picturePath, type ServedPictureSize } from '@floodgate/contracts';
import { cachedForever } from '../http/caching.js';
import { hasCopy, PreparedResponse } from '../http/prepared-response.js';
import { sendProblem } from '../http/problem.js';
import type { Picture } from './picture-memory.js';
import { noSuchPicture, type Pictures } from './pictures.js';

/** Pages of shops and mail programs show pictures too. */
const forAllOrigins = { 'access-control-allow-origin': '*', 'cross-origin-resource-policy': 'cross-origin' };
/**
 * The name of a picture is the hash of its file, so it never changes. All origins get the same response, so a cache needs
 * only one copy.
 */
const headers = { ...forAllOrigins, ...cachedForever, vary: null };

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

/** The response for a path such as `/pictures/NAME/SIZE`, if that picture is in memory and needs no check. */
export function pictureInMemory(pictures: Pictures, path: string): PreparedResponse | undefined {
  const [, name = '', wanted] = /^\/pictures\/([^/]+)(?:\/([^/]+))?$/.exec(path) ?? [];
  const size = sizeOf(name, wanted);
  const picture = size && pictures.inMemory(name, size);
  return size && picture ? responseOf(picture, etagOf(name, size)) : undefined;
}

async function send(pictures: Pictures, request: FastifyRequest<Route>, reply: FastifyReply): Promise<void> {
  const { name } = request.params;
  const size = sizeOf(name, request.params.size);
  if (!size) return sendProblem(reply, noSuchPicture());
  const unread = { coding: 'identity', bytes: Buffer.alloc(0), etag: etagOf(name, size) };
  if (hasCopy(request.headers, unread)) return new PreparedResponse(cachedForever, [unread]).send(reply);
  const picture = await pictures.get(name, size);
  if (picture.ok) responseOf(picture.value, unread.etag).send(reply);
  else sendProblem(reply, picture);
}

/** Null if name or size cannot be those of a picture. */
function sizeOf(name: string, wanted: string | undefined): ServedPictureSize | null {
  if (!isPictureName(name)) return null;
  if (wanted === undefined) return 'full';
  return isPictureSize(wanted) ? wanted : null;
}

/** The name alone was the tag of the file with its metadata. A cache that has that file gets a new one. */
const etagOf = (name: string, size: ServedPictureSize): string => `"${name}/${size}"`;

const responses = new WeakMap<Picture, PreparedResponse>();

function responseOf(picture: Picture, etag: string): PreparedResponse {
  let response = responses.get(picture);
  if (!response) {
    const body = { coding: 'identity', bytes: picture.content, etag };
    response = new PreparedResponse({ ...headers, 'content-type': picture.type }, [body]);
    responses.set(picture, response);
  }
  return response;
}
