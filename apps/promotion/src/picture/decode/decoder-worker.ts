// A process that decodes one picture, and encodes it in all sizes. It gets its task as an argument and the file as its input.
// It is not bundled, so it imports only types from the service.
import { writeSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { serialize } from 'node:v8';
import sharp, { type FailOnOptions, type Metadata, type Sharp } from 'sharp';
import type { Decoded, DecoderTask, Sizes } from './decode-picture.js';

/** WebP allows no longer side. */
const sideMax = 16_383;
/** A long picture that would become narrower than a phone cannot be read. */
const readableWidthMin = 375;
/** Each frame of an animation costs as much as a picture, so it gets only this width. */
const animationWidth = 800;
/** A size gets the first of these qualities at which it keeps its budget of bytes, or else the last. */
const qualities = [78, 60, 42];
/** The budget of a square picture for a phone is then 64 KB. Most photos of products need half of it. */
const bytesPerPixel = 0.1;
/** WhatsApp shows no preview above 600 KB, and some of its versions none above 300 KB. */
const shareBytes = 200_000;
/** Some cameras and programs write JPEG with these flaws, and every browser shows it. */
const harmlessFlaws = /Invalid SOS parameters|extraneous bytes before marker|Inconsistent progression sequence/;

const task = JSON.parse(process.argv[2]!) as DecoderTask;
const file = await buffer(process.stdin);
sharp.cache(false);
sharp.concurrency(1);
sharp.block({ operation: ['VipsForeignLoad'] });
sharp.unblock({ operation: ['Jpeg', 'Png', 'Webp', 'Heif'].map((format) => `VipsForeignLoad${format}Buffer`) });
checkLimits();
setInterval(checkLimits, 10).unref();
process.stdout.write(serialize(await decode()));

/** libvips works in other threads, which only a kill can stop. */
function checkLimits(): void {
  const { user, system } = process.cpuUsage();
  const isOver = process.memoryUsage.rss() > task.memoryBytesMax || (user + system) / 1_000 > task.cpuMsMax;
  if (!isOver) return;
  writeSync(process.stdout.fd, serialize({ result: 'too-complex' } satisfies Decoded));
  process.kill(process.pid, 'SIGKILL');
}

async function decode(): Promise<Decoded> {
  try {
    const header = await sharp(file, { limitInputPixels: false, failOn: 'none' }).metadata();
    const { width, height } = header.autoOrient;
    const frames = header.format === 'webp' ? (header.pages ?? 1) : 1;
    if (width * height * frames > task.pixelsMax) return { result: 'too-many-pixels', width, height, frames };
    const kept = keptSize(width, height);
    if (task.isStrict && kept.width < Math.min(width, readableWidthMin)) return { result: 'too-long', width, height };
    const pixels = await readPixels(kept, task.isStrict ? 'warning' : 'none');
    const sizes = await plainSizes(pixels);
    if (frames > 1) return { result: 'decoded', ...(await animation(pixels, sizes)) };
    return { result: 'decoded', full: await fullSize(pixels, header), sizes: { ...sizes, ...(await widths(pixels)) } };
  } catch {
    return { result: 'damaged' };
  }
}

interface Size {
  width: number;
  height: number;
}

/** The width decides, not the longer side, so that the text of a long picture stays readable. */
function keptSize(width: number, height: number): Size {
  const byPixels = Math.sqrt(task.keptPixelsMax / (width * height));
  const scale = Math.min(1, Math.max(...task.widths) / width, sideMax / height, byPixels);
  return { width: Math.max(1, Math.round(width * scale)), height: Math.max(1, Math.round(height * scale)) };
}

/** The upright picture in sRGB. Everything is encoded from these bare pixels, so no metadata can remain. */
interface Pixels extends Size {
  open: () => Sharp;
}

async function readPixels(size: Size, failOn: FailOnOptions): Promise<Pixels> {
  try {
    const { data, info } = await sharp(file, { failOn, autoOrient: true, limitInputPixels: task.pixelsMax })
      .resize({ ...size, fit: 'fill' })
      .raw()
      .toBuffer({ resolveWithObject: true });
    return { ...size, open: () => sharp(data, { raw: { ...size, channels: info.channels } }) };
  } catch (error) {
    if (failOn === 'warning' && harmlessFlaws.test(String(error))) return readPixels(size, 'error');
    throw error;
  }
}

/** Keeps the file's format, because the picture's address names it. */
async function fullSize({ open }: Pixels, { format }: Metadata): Promise<Buffer> {
  if (format === 'jpeg') return open().jpeg({ quality: 85, progressive: true }).toBuffer();
  if (format === 'webp') return open().webp({ quality: 85, effort: 2 }).toBuffer();
  if (format === 'heif') return open().avif({ quality: 60, effort: 0 }).toBuffer();
  const lossless = await open().png({ adaptiveFiltering: true }).toBuffer();
  return lossless.length <= task.fileBytesMax ? lossless : open().png({ palette: true, effort: 1 }).toBuffer();
}

/** Ends with the first width that has all pixels. */
async function widths(pixels: Pixels, wanted = task.widths): Promise<Sizes> {
  const sizes: Sizes = {};
  for (const name of wanted) {
    const width = Math.min(name, pixels.width);
    const height = Math.max(1, Math.round((pixels.height * width) / pixels.width));
    // Small sizes have more detail in each pixel, and cost little anyway.
    const budget = Math.max(8_000, width * height * bytesPerPixel);
    const resized = pixels.open().resize({ width, height, fit: 'fill' });
    const effort = width > 800 || isLong(pixels) ? 2 : 4;
    sizes[`${name}.webp`] = await within(budget, (quality) => resized.webp({ quality, effort }));
    if (width === pixels.width) break;
  }
  return sizes;
}

/** Of a long picture, these show the top. */
async function plainSizes(pixels: Pixels): Promise<Sizes> {
  const top = { left: 0, top: 0, width: pixels.width, height: isLong(pixels) ? pixels.width : pixels.height };
  const inside = (width: number, height: number): Sharp =>
    pixels.open().extract(top).resize({ width, height, fit: 'inside', withoutEnlargement: true });
  const onWhite = (side: number): Sharp => inside(side, side).flatten({ background: '#fff' });
  return {
    'share.jpg': await within(shareBytes, (quality) => onWhite(1_200).jpeg({ quality })),
    'small.jpg': await onWhite(168).jpeg({ quality: 80 }).toBuffer(),
    'small.png': await inside(480, 192).png({ palette: true, effort: 1 }).toBuffer(),
  };
}

/** Only the narrowest width stands still. */
async function animation(firstFrame: Pixels, plain: Sizes): Promise<{ full: Buffer; sizes: Sizes }> {
  const full = await sharp(file, { animated: true, autoOrient: true, limitInputPixels: task.pixelsMax })
    .resize({ width: animationWidth, withoutEnlargement: true })
    .webp({ quality: 70, effort: 1 })
    .toBuffer();
  const still = await widths(firstFrame, task.widths.slice(0, 1));
  return { full, sizes: { ...plain, ...still, [`${animationWidth}.webp`]: full } };
}

async function within(bytesMax: number, encoder: (quality: number) => Sharp): Promise<Buffer> {
  for (const quality of qualities.slice(0, -1)) {
    const encoded = await encoder(quality).toBuffer();
    if (encoded.length <= bytesMax) return encoded;
  }
  return encoder(qualities.at(-1)!).toBuffer();
}

function isLong({ width, height }: Size): boolean {
  return height > task.longRatio * width;
}
