import { expect, it } from '@jest/globals';
import { pictureBytesMax, pictureFormatOf } from './picture-file.js';

const formatOf = (head: string) => pictureFormatOf(Buffer.from(head, 'latin1'));

it.each([
  ['image/jpeg', '\xff\xd8\xff\xe1\x00\x10Exif'],
  ['image/png', '\x89PNG\r\n\x1a\n\0\0\0\rIHDR'],
  ['image/webp', 'RIFF\n\0\0\0WEBPVP8L'],
  ['image/avif', '\0\0\0\x1cftypavif\0\0\0\0avifmif1miaf'],
  ['image/avif', '\0\0\0\x18ftypmif1\0\0\0\0mif1avif'],
])('knows %s by its first bytes', (type, head) => {
  expect(formatOf(head)).toMatchObject({ ok: true, value: { type } });
});

it.each([
  ['a photo of an iPhone', '\0\0\0\x18ftypheic\0\0\0\0mif1heic', 'HEIC photo'],
  ['a GIF', 'GIF89a', 'Save it as PNG'],
  ['an SVG', '<?xml version="1.0"?>\n<svg viewBox="0 0 1 1">', 'is an SVG'],
  ['a form', '--x\r\nContent-Disposition: form-data\r\n\r\n\xff\xd8\xff', 'Send only the file'],
  ['an empty file', '', 'is empty'],
  ['a video with a brand after its first box', '\0\0\0\x14ftypisom\0\0\0\0mp41avif', 'not a JPEG'],
  ['a sound', 'RIFF\0\0\0\0WAVEfmt ', 'not a JPEG'],
  ['a page', '<!doctype html>\xff\xd8\xff', 'not a JPEG'],
])('refuses %s, and says why', (_what, head, detail) => {
  expect(formatOf(head)).toMatchObject({ code: 'UNSUPPORTED_MEDIA_TYPE', detail: expect.stringContaining(detail) });
});

it('takes 5 MB, and not a byte more', () => {
  const file = Buffer.alloc(pictureBytesMax + 1, '\xff\xd8\xff', 'latin1');
  expect(pictureFormatOf(file.subarray(0, -1)).ok).toBe(true);
  expect(pictureFormatOf(file)).toMatchObject({ code: 'PAYLOAD_TOO_LARGE' });
});
