import { accept, refuse, type Outcome } from './errors.js';

export const megabyte = 1_048_576;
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
const otherFiles: readonly (readonly [Signature, string])[] = [
  [/^$/, 'The file is empty.'],
  [
    withBrand('hei[cxms]|hev[cx]|mif1'),
    'The file is a HEIC photo, which most browsers do not show. Export it as JPEG. On an iPhone, Settings > Camera > Formats > Most Compatible takes photos as JPEG.',
  ],
  [/^GIF8[79]a/, 'The file is a GIF. Save it as PNG, or as WebP to keep its animation.'],
  [/^--.*\r\ncontent-/i, 'The body is a form. Send only the file, as curl --data-binary does.'],
  [/<svg[\s>]/i, 'The file is an SVG, which can contain scripts. Export it as PNG.'],
];

/** Finds the format by the first bytes. Refuses with `PAYLOAD_TOO_LARGE` or `UNSUPPORTED_MEDIA_TYPE`. */
export function pictureFormatOf(file: Uint8Array): Outcome<PictureFormat> {
  if (file.length > pictureBytesMax)
    return refuse('PAYLOAD_TOO_LARGE', `A picture may have at most 5 MB (${pictureBytesMax} bytes).`);
  const head = String.fromCharCode(...file.subarray(0, 1_024));
  const format = formats.find(([signature]) => signature.test(head));
  if (format) return accept(format[1]);
  const advice = otherFiles.find(([signature]) => signature.test(head))?.[1];
  return refuse('UNSUPPORTED_MEDIA_TYPE', advice ?? 'The file is no JPEG, PNG, WebP or AVIF picture.');
}

/** Such as `0.25 MB`. Rounds up, so that no picture seems to be empty. */
export const megabytesText = (bytes: number): string => `${Math.ceil((bytes * 100) / megabyte) / 100} MB`;
