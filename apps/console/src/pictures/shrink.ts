/** Sharp on a laptop's screen, and a few hundred kilobytes for a photo. */
const sideMaxPx = 1_600;
const quality = 0.85;

/**
 * Draws a picture anew, upright and at most 1,600 pixels long. The result has none of the file's metadata, such as the place at which a
 * photo was taken.
 * @returns null if the browser cannot read the file as a picture
 */
export async function shrink(file: Blob): Promise<Blob | null> {
  const picture = await createImageBitmap(file, { imageOrientation: 'from-image' }).catch(() => null);
  if (!picture) return null;
  const scale = Math.min(1, sideMaxPx / Math.max(picture.width, picture.height));
  const scaled = (side: number): number => Math.max(1, Math.round(side * scale));
  const [width, height] = [scaled(picture.width), scaled(picture.height)];
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, width, height);
  picture.close();
  // Every messenger shows a JPEG beside a shared link, but it has no transparency. Browsers that cannot write WebP write PNG.
  const type = isOpaque(context.getImageData(0, 0, width, height)) ? 'image/jpeg' : 'image/webp';
  return canvas.convertToBlob({ type, quality });
}

function isOpaque({ data }: ImageData): boolean {
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}
