/** Whether browsers show a picture with this address. The content security policy of the storefront allows HTTPS and its own host. */
export function isShownPicture(url: string): boolean {
  const own = 'https://own.example';
  return URL.canParse(url, own) && new URL(url, own).protocol === 'https:';
}

/** The most pixels that are decoded. The largest photos of phones have 108 million. */
export const picturePixelsMax = 110_000_000;
/** The most pixels that are kept, such as 750 × 16,000. */
export const keptPicturePixelsMax = 12_000_000;

/** The widths in which the gateways serve every uploaded picture, as WebP. A narrower picture is not enlarged. */
export const pictureWidths = [160, 400, 800, 1_200, 1_600] as const;

/** The sizes for programs that may not know WebP: chat apps, mail programs, and the icon of a browser's tab. */
const plainPictureSizes = ['share.jpg', 'small.jpg', 'small.png'] as const;

/** A picture that is more than so many times as high as wide is read by scrolling, such as a product's details. */
export const longPictureRatio = 2.5;

/** A size of an uploaded picture. It is the last part of its address: `/pictures/NAME/800.webp`. */
export type PictureSize = `${(typeof pictureWidths)[number]}.webp` | (typeof plainPictureSizes)[number];

/** `full` is what the picture's own address serves. */
export type ServedPictureSize = PictureSize | 'full';

export const pictureSizes = (): PictureSize[] => [
  ...pictureWidths.map((width) => `${width}.webp` as const),
  ...plainPictureSizes,
];
export const isPictureSize = (text: string): text is PictureSize => pictureSizes().some((size) => size === text);

/** Whether the address is that of a picture which was uploaded to this gateway. Only those have sizes. */
export const isUploadedPicture = ({ origin, pathname }: URL, gateway: URL): boolean =>
  origin === gateway.origin && /^\/pictures\/\w{64}\.\w+$/.test(pathname);

/** The address of a size of an uploaded picture. */
export const pictureSizeUrl = ({ origin, pathname }: URL, size: PictureSize): string => `${origin}${pathname}/${size}`;

/**
 * The whole address of a picture: of this size if it was uploaded, otherwise unchanged.
 * @returns null if it is no address, or a path while the gateway's address is unknown
 */
export function wholePictureUrl(url: string, size: PictureSize, gatewayUrl: string | undefined): string | null {
  const whole = URL.parse(url, gatewayUrl);
  if (!whole) return null;
  return gatewayUrl && isUploadedPicture(whole, new URL(gatewayUrl)) ? pictureSizeUrl(whole, size) : whole.href;
}
