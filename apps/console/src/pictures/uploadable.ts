import { pictureBytesMax, pictureFormatOf } from '@floodgate/contracts/picture-file';
import { keptPicturePixelsMax, pictureWidths } from '@floodgate/contracts/pictures';

/** High, because the platform encodes the picture again. */
const quality = 0.9;

/**
 * The file unchanged, if the API takes it. A larger file, or one in another format, is drawn anew with the pixels that the platform keeps.
 * @returns null if the browser cannot read such a file as a picture
 */
export async function uploadable(file: Blob): Promise<Blob | null> {
  const isTaken = file.size <= pictureBytesMax && pictureFormatOf(new Uint8Array(await file.arrayBuffer())).ok;
  return isTaken ? file : redrawn(file);
}

async function redrawn(file: Blob): Promise<Blob | null> {
  const picture = await createImageBitmap(file, { imageOrientation: 'from-image' }).catch(() => null);
  if (!picture) return null;
  // The width decides, not the longer side, so that the text of a long picture stays readable.
  const byPixels = Math.sqrt(keptPicturePixelsMax / (picture.width * picture.height));
  const scale = Math.min(1, Math.max(...pictureWidths) / picture.width, byPixels);
  const scaled = (side: number): number => Math.max(1, Math.round(side * scale));
  const width = scaled(picture.width);
  const height = scaled(picture.height);
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, width, height);
  picture.close();
  // JPEG has no transparency. Browsers that cannot write WebP write PNG.
  const type = isOpaque(context.getImageData(0, 0, width, height)) ? 'image/jpeg' : 'image/webp';
  return canvas.convertToBlob({ type, quality });
}

function isOpaque({ data }: ImageData): boolean {
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}
