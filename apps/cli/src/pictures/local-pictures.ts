import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Gateway } from '../gateway/gateway.client.js';
import { uploadPictures } from './picture-files.js';

const pictureFields = new Set(['imageUrl', 'imageUrls', 'moreImageUrls']);
/** A whole address, or a path on the gateway's host. */
const isAddress = (text: string): boolean => /^(?:[a-z][a-z0-9+.-]+:|\/|$)/i.test(text);

/**
 * Uploads the pictures that a sale names by a file, and puts their paths in their place. A name that begins with `./` or `../` must be a
 * file. Another name without a file stays as it is, with a warning, because it can be a path on the gateway's host.
 * @param folder where relative names begin
 */
export async function withUploadedPictures(
  gateway: Gateway,
  sale: unknown,
  folder: string,
): Promise<{ sale: unknown; lines: string[] }> {
  const names = new Set<string>();
  replacePictures(sale, (text) => {
    if (!isAddress(text)) names.add(text);
    return text;
  });
  const fileOf = (name: string): string => path.resolve(folder, name);
  const isFile = (name: string): boolean => /^\.\.?[/\\]/.test(name) || existsSync(fileOf(name));
  const pictures = await uploadPictures(gateway, [...names].filter(isFile).map(fileOf));
  const unknown = [...names].filter((name) => !isFile(name));
  return {
    sale: replacePictures(sale, (text) => (names.has(text) ? (pictures.get(fileOf(text))?.url ?? text) : text)),
    lines: [
      ...(pictures.size > 0 ? [`${pictures.size} ${pictures.size === 1 ? 'image' : 'images'} uploaded`] : []),
      ...unknown.map((name) => `${name} was not found in ${folder}, so pages will load it from the gateway's host`),
    ],
  };
}

/** A copy with other texts in the fields for pictures. The value may have any form, because only the gateway checks it. */
function replacePictures(value: unknown, replace: (text: string) => string, isPicture = false): unknown {
  if (typeof value === 'string') return isPicture ? replace(value) : value;
  if (Array.isArray(value)) return value.map((one) => replacePictures(one, replace, isPicture));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, one]) => [field, replacePictures(one, replace, pictureFields.has(field))]),
  );
}
