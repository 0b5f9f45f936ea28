import { randomBytes } from 'node:crypto';
import { expect } from '@jest/globals';
import type { Api } from '../api.js';

/** A JPEG of 8 × 8 pixels. */
const tinyJpeg = Buffer.from(
  '/9j/2wBDAAYEBQYFBAYGBQYHBwYIChAKCgkJChQODwwQFxQYGBcUFhYaHSUfGhsjHBYWICwgIyYnKSopGR8tMC0oMCUoKSj/2wBDAQcHBwoIChMKChMoGhYaKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCgoKCj/wAARCAAIAAgDASIAAhEBAxEB/8QAFQABAQAAAAAAAAAAAAAAAAAAAAb/xAAUEAEAAAAAAAAAAAAAAAAAAAAA/8QAFQEBAQAAAAAAAAAAAAAAAAAABQf/xAAUEQEAAAAAAAAAAAAAAAAAAAAA/9oADAMBAAIRAxEAPwCMAMps/9k=',
  'base64',
);

/** A small JPEG that is like no other: random bytes follow it, up to this size. */
export const newJpeg = (bytes = 400): Buffer => Buffer.concat([tinyJpeg, randomBytes(bytes - tinyJpeg.length)]);

/** @returns the picture's path */
export async function uploadPicture(api: Api, merchantId: string, body: Buffer = newJpeg()): Promise<string> {
  const headers = { authorization: `Bearer ${api.as(merchantId, 'merchant')}` };
  const url = new URL('/v1/admin/pictures', api.run.gatewayUrl);
  const response = await (api.run.fetch ?? fetch)(url, { method: 'POST', headers, body });
  const picture = (await response.json()) as { url: string };
  expect({ status: response.status, picture }).toMatchObject({ status: 200 });
  return picture.url;
}
