import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';

/** Stands for the place at which a photo was taken. */
export const secretNote = 'taken at home';

/** An Exif segment that says: turn the picture by 90 degrees. */
function exifSegment(): Buffer {
  const turned = Buffer.from('4d4d002a00000008000101120003000000010006000000000000', 'hex');
  const content = Buffer.concat([Buffer.from('Exif\0\0'), turned, Buffer.from(secretNote)]);
  return Buffer.concat([Buffer.from([0xff, 0xe1, 0, content.length + 2]), content]);
}

/** A shoe, which the browser draws. Only a PNG leaves the background transparent. */
async function drawn(page: Page, width: number, height: number, type: string): Promise<Buffer> {
  const url = await page.evaluate(
    (wanted) => {
      const { document, Path2D } = globalThis as any;
      const canvas = Object.assign(document.createElement('canvas'), { width: wanted.width, height: wanted.height });
      const context = canvas.getContext('2d');
      context.fillStyle = '#efe9df';
      if (wanted.type !== 'image/png') context.fillRect(0, 0, wanted.width, wanted.height);
      context.scale(wanted.width / 100, wanted.height / 100);
      context.fillStyle = '#d9531e';
      context.fill(new Path2D('M12 70V32q12 10 24-4q16 22 44 27q9 3 9 15z'));
      return canvas.toDataURL(wanted.type) as string;
    },
    { width, height, type },
  );
  return Buffer.from(url.split(',')[1]!, 'base64');
}

/** Writes files as merchants have them, and returns their paths. `turned` is from a phone that was held upright. */
export async function writePictures(page: Page, folder: string) {
  const write = (name: string, content: Buffer | string): string => {
    writeFileSync(path.join(folder, name), content);
    return path.join(folder, name);
  };
  const photo = await drawn(page, 2_400, 1_800, 'image/jpeg');
  return {
    photo: write('side.jpg', photo),
    turned: write('phone.jpg', Buffer.concat([photo.subarray(0, 2), exifSegment(), photo.subarray(2)])),
    logo: write('logo.png', await drawn(page, 200, 200, 'image/png')),
    text: write('notes.jpg', 'This is no picture.'),
  };
}

/** The size of an uploaded picture, the opacity of its first pixel, and its bytes as text. */
export function measurePicture(page: Page, url: string) {
  return page.evaluate(async (source) => {
    const { createImageBitmap, OffscreenCanvas } = globalThis as any;
    const file = await (await fetch(source)).blob();
    const picture = await createImageBitmap(file);
    const context = new OffscreenCanvas(1, 1).getContext('2d');
    context.drawImage(picture, 0, 0);
    const cornerAlpha: number = context.getImageData(0, 0, 1, 1).data[3];
    return { width: picture.width as number, height: picture.height as number, cornerAlpha, text: await file.text() };
  }, url);
}
