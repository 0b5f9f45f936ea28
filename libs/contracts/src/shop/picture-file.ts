import { because, type PlainReason } from '../reasons/reason.js';
import { accept, refuse, type Outcome } from '../errors.js';
import { megabyte } from './megabytes.js';

export { megabyte, megabytesText } from './megabytes.js';

/** As base64, the largest picture is a message of 7 MB. The broker and the HTTP fallback take 16. */
export const pictureBytesMax = 5 * megabyte;
/** How long an uploaded picture stays after its upload, and after its last use. */
export const unusedPictureDays = 7;

/** The name of an uploaded picture: the SHA-256 of the uploaded file, and the extension by which some CDNs decide to cache it. */
export const pictureNamePattern = String.raw`[0-9a-f]{64}\.(?:jpg|png|webp|avif)`;
const wholeName = new RegExp(`^${pictureNamePattern}$`);
export const isPictureName = (text: string): boolean => wholeName.test(text);
const nameInAddress = new RegExp(`(?:^|/pictures/)(${pictureNamePattern})(?:[/?#]|$)`);
/** The name of an uploaded picture, from its path, its whole address, the address of one of its sizes, or the name alone. */
export const pictureNameIn = (text: string): string | null => nameInAddress.exec(text.trim())?.[1] ?? null;
/** Where the gateways serve an uploaded picture. */
export const picturePath = (name: string): string => `/pictures/${name}`;

export interface PictureFormat {
  type: string;
  extension: string;
}

/** The test gets the first bytes of a file, one character for each. */
type Signature = Pick<RegExp, 'test'>;

/** AVIF and HEIC are the same container. Its first box lists the brands, with four characters each. */
const withBrand = (brands: string): Signature => ({
  test: (head) => new RegExp(`^.{4}ftyp(?:.{4})*?(?:${brands})`, 's').test(head.slice(0, head.charCodeAt(3))),
});
const beginning = (bytes: string): Signature => ({ test: (head) => head.startsWith(bytes) });

const formats: readonly (readonly [Signature, PictureFormat])[] = [
  [beginning('\xff\xd8\xff'), { type: 'image/jpeg', extension: 'jpg' }],
  [beginning('\x89PNG\r\n\x1a\n'), { type: 'image/png', extension: 'png' }],
  [/^RIFF.{4}WEBPVP8/s, { type: 'image/webp', extension: 'webp' }],
  [withBrand('avif|avis'), { type: 'image/avif', extension: 'avif' }],
];

/** Files that people take for pictures, and what to do with them. */
const otherFiles: readonly (readonly [Signature, PlainReason])[] = [
  [/^$/, 'picture-empty'],
  [withBrand('hei[cxms]|hev[cx]|mif1'), 'picture-is-heic'],
  [/^GIF8[79]a/, 'picture-is-gif'],
  [/^--.*\r\ncontent-/i, 'picture-is-form'],
  [/<svg[\s>]/i, 'picture-is-svg'],
];

/** Finds the format by the first bytes. Refuses with `PAYLOAD_TOO_LARGE` or `UNSUPPORTED_MEDIA_TYPE`. */
export function pictureFormatOf(file: Uint8Array): Outcome<PictureFormat> {
  if (file.length > pictureBytesMax)
    return refuse('PAYLOAD_TOO_LARGE', because('picture-too-large', { maxBytes: pictureBytesMax }));
  const head = String.fromCharCode(...file.subarray(0, 1_024));
  const format = formats.find(([signature]) => signature.test(head));
  if (format) return accept(format[1]);
  const advice = otherFiles.find(([signature]) => signature.test(head))?.[1];
  return refuse('UNSUPPORTED_MEDIA_TYPE', advice ?? 'picture-format-unknown');
}
