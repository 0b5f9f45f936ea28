import { crc32 } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import sharp, { type Sharp } from 'sharp';
import { megabyte } from '@floodgate/contracts';
import { decodePicture, type DecoderTask, type Sizes } from './decode-picture.js';

const plain = (width: number, height: number, background = 'teal'): Sharp =>
  sharp({ create: { width, height, channels: 4, background } });

async function filesOf(file: Buffer, changes?: Partial<DecoderTask>): Promise<Sizes> {
  const decoded = await decodePicture(file, changes);
  if (decoded.result !== 'decoded') throw new Error(decoded.result);
  return { full: decoded.full, ...decoded.sizes };
}

/** Such as `jpeg 800 × 600`, by the names of the sizes. */
async function measure(files: Sizes): Promise<Record<string, string>> {
  const measured: Record<string, string> = {};
  for (const [size, file] of Object.entries(files)) {
    const { format, width, height } = await sharp(file).metadata();
    measured[size] = `${format} ${width} × ${height}`;
  }
  return measured;
}

/** A small PNG whose header claims another size. */
async function claiming(width: number, height: number): Promise<Buffer> {
  const file = await plain(1, 1).png().toBuffer();
  file.writeUInt32BE(width, 16);
  file.writeUInt32BE(height, 20);
  file.writeUInt32BE(crc32(file.subarray(12, 29)), 29);
  return file;
}

describe('a decoded picture', () => {
  it('is upright, has no metadata, and comes in all sizes', async () => {
    const note = 'taken at home';
    const turned = plain(600, 1_800).withMetadata({ orientation: 6 });
    const file = await turned
      .withExifMerge({ IFD0: { ImageDescription: note } })
      .jpeg()
      .toBuffer();
    const files = await filesOf(file);
    expect([file, ...Object.values(files)].filter((one) => one.includes(note))).toEqual([file]);
    expect(await measure(files)).toEqual({
      full: 'jpeg 1600 × 533',
      '160.webp': 'webp 160 × 53',
      '400.webp': 'webp 400 × 133',
      '800.webp': 'webp 800 × 267',
      '1200.webp': 'webp 1200 × 400',
      '1600.webp': 'webp 1600 × 533',
      'share.jpg': 'jpeg 1200 × 400',
      'small.jpg': 'jpeg 168 × 56',
      'small.png': 'png 480 × 160',
    });
  });

  it('keeps its width if it is long, and its preview shows the top', async () => {
    const sizes = await measure(await filesOf(await plain(400, 4_800).jpeg().toBuffer()));
    expect(sizes).toMatchObject({
      full: 'jpeg 400 × 4800',
      '400.webp': 'webp 400 × 4800',
      'share.jpg': 'jpeg 400 × 400',
    });
  });

  it.each(['png', 'avif'] as const)(
    'keeps the format %s and its transparency, which is white in a JPEG',
    async (format) => {
      const file = await plain(16, 16, '#0000').toFormat(format).toBuffer();
      const files = await filesOf(file);
      const firstPixel = async (size: string) =>
        (await sharp(files[size]).ensureAlpha().raw().toBuffer()).subarray(0, 4);
      expect((await measure(files))['full']).toBe((await measure({ file }))['file']);
      for (const size of ['full', '160.webp', 'small.png']) expect((await firstPixel(size))[3]).toBe(0);
      expect([...(await firstPixel('share.jpg'))]).toEqual([255, 255, 255, 255]);
    },
  );

  it('keeps the animation of a WebP', async () => {
    const frames = await Promise.all(['red', 'blue'].map((colour) => plain(16, 16, colour).png().toBuffer()));
    const files = await filesOf(
      await sharp(frames, { join: { animated: true } })
        .webp()
        .toBuffer(),
    );
    expect(await sharp(files['800.webp']).metadata()).toMatchObject({ pages: 2 });
  });
});

describe('the decoder refuses', () => {
  it('a picture that is cut off, unless it is public already', async () => {
    const file = (await plain(400, 400).jpeg({ optimiseCoding: false }).toBuffer()).subarray(0, -500);
    expect(await decodePicture(file)).toEqual({ result: 'damaged' });
    expect(await decodePicture(file, { isStrict: false })).toMatchObject({ result: 'decoded' });
  });

  it.each([
    ['too-many-pixels', 30_000, 30_000],
    ['too-long', 750, 40_000],
  ])('by its header a picture that is %s', async (result, width, height) => {
    expect(await decodePicture(await claiming(width, height))).toMatchObject({ result, width, height });
  });

  it.each([
    ['memory', { memoryBytesMax: megabyte }, 'too-complex'],
    ['CPU time', { cpuMsMax: 1 }, 'too-complex'],
    ['time', { timeoutMs: 1 }, 'timed-out'],
  ])('a picture that needs too much %s', async (_what, limit, result) => {
    expect(await decodePicture(await plain(16, 16).png().toBuffer(), limit)).toEqual({ result });
  });
});
