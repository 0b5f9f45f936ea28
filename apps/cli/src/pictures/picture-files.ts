import { readFileSync, statSync } from 'node:fs';
import { Readable } from 'node:stream';
import { megabytesText, pictureBytesMax, pictureFormatOf, type Schema } from '@floodgate/contracts';
import { Failure, fileFailure, usageFailure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';

/**
 * Uploads each file once. Checks all of them first, so that nothing is stored if one is no picture.
 * @returns the pictures by their files
 * @throws Failure that names the file
 */
export async function uploadPictures(
  gateway: Gateway,
  files: readonly string[],
): Promise<Map<string, Schema<'Picture'>>> {
  const distinct = new Set(files);
  for (const file of distinct) readPicture(file);
  const pictures = new Map<string, Schema<'Picture'>>();
  for (const file of distinct) {
    const bytes = readPicture(file);
    const body = { type: 'application/octet-stream', size: bytes.length, stream: Readable.from(bytes) };
    const picture = await gateway.upload('uploadPicture', {}, body).catch((error: unknown) => {
      throw error instanceof Failure ? new Failure(error.ending, `${file}: ${error.message}`, error.problem) : error;
    });
    pictures.set(file, picture);
  }
  return pictures;
}

function readPicture(file: string): Buffer {
  const found = reading(file, () => statSync(file));
  if (!found.isFile()) throw usageFailure(`${file} is not a file`);
  if (found.size > pictureBytesMax)
    throw usageFailure(
      `${file} is ${megabytesText(found.size)}, but the limit for images is ${megabytesText(pictureBytesMax)}`,
    );
  const content = reading(file, () => readFileSync(file));
  const format = pictureFormatOf(content);
  if (!format.ok) throw usageFailure(`${file}: ${format.detail}`);
  return content;
}

function reading<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw fileFailure(file, 'read', error);
  }
}
