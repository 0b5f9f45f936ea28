import { z } from 'zod';
import { isPictureName } from '../picture-file.js';
import type * as View from '../views.js';
import { actor, listOf, page } from './fields.js';
import { toPromotion } from './row.js';

const name = z.string().refine(isPictureName);

/** The most names in one `find-pictures`. */
export const pictureFindsMax = 1_000;

/** The pictures that merchants upload. Their bytes travel as base64. */
export const pictureRequests = {
  /** A repetition stores nothing. Refuses with `UNSUPPORTED_MEDIA_TYPE`, `PAYLOAD_TOO_LARGE` or `LIMIT_REACHED`. */
  'store-picture': toPromotion({ actor, content: z.string() }).outcome<View.Schema<'Picture'>>(),
  /** Newest first. */
  'list-pictures': toPromotion({ actor, ...page }).outcome<View.Schema<'PicturePage'>>(),
  /** For the gateways: those of these pictures that exist, with their sizes. */
  'find-pictures': toPromotion({ names: listOf(name, pictureFindsMax) }).checkedAnswer({
    pictures: z.array(z.object({ name, bytes: z.int() })),
  }),
  /** For the gateways: a part of a picture, from `offset` on. Refuses with `NOT_FOUND`. */
  'read-picture': toPromotion({ name, offset: z.int().min(0) }).outcome<string>(),
};
