import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { megabytesText, pictureNameIn, picturePixelsMax, unusedPictureDays, type Schema } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { limitOption } from '../command/options.js';
import { usageFailure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';
import { table } from '../output/table.js';
import { uploadPictures } from './picture-files.js';

const merchantOption = {
  flags: '--merchant <id>',
  about: 'the merchant to act as (local platform only)',
} as const;

export const pictureCommands: readonly Command[] = [
  command({
    name: 'pictures upload',
    about: 'upload images and print their paths for use in sales and logos',
    details: [
      `Accepts JPEG, PNG, WebP or AVIF, up to 5 MB and ${picturePixelsMax / 1e6} megapixels each. Images are auto-rotated, stripped of metadata and resized. Duplicates are stored once, and unused images are deleted after ${unusedPictureDays} days.`,
    ],
    operation: 'uploadPicture',
    parameters: [{ name: 'file', about: 'an image, or a folder containing only images' }],
    options: [merchantOption],
    async run({ gateway, args: [file], options }) {
      const own = await asMerchant(gateway, options.merchant);
      const items = [...(await uploadPictures(own, filesOf(file)))].map(([name, picture]) => ({
        file: name,
        ...picture,
      }));
      const total = await totalOf(own);
      const rows = table(
        [
          { head: 'file', cell: (one) => one.file, widthMax: 200 },
          { head: 'path', cell: (one) => one.url, widthMax: 200 },
        ],
        items,
      );
      return { value: { items, ...total }, lines: [...rows, totalLine(total)] };
    },
  }),
  command({
    name: 'pictures list',
    about: "list a merchant's images, newest first, and the storage used",
    operation: 'listPictures',
    options: [limitOption, merchantOption],
    async run({ gateway, options }) {
      const own = await asMerchant(gateway, options.merchant);
      const [listed, total] = await Promise.all([own.list('listPictures', {}, options.limit), totalOf(own)]);
      const rows = table(
        [
          { head: 'path', cell: (picture) => picture.url, widthMax: 200 },
          { head: 'size', cell: (picture) => megabytesText(picture.bytes) },
          { head: 'uploaded', cell: (picture) => picture.uploadedAt },
        ],
        listed.items,
      );
      const more = listed.more ? ['(increase --limit to see more)'] : [];
      return { value: { ...listed, ...total }, lines: [...rows, ...more, totalLine(total)] };
    },
  }),
  command({
    name: 'pictures remove',
    about: 'remove an image in all its sizes',
    details: [
      'The image goes offline within a minute, even if a sale or shop still uses it. Browsers and CDNs keep their cached copies.',
      'It stays online if another merchant uploaded the same file. When an operator removes it, it is removed for all merchants.',
    ],
    operation: 'removePicture',
    parameters: [{ name: 'picture', about: "the image's path or full URL" }],
    options: [merchantOption],
    confirm: ([picture = '']) => `Remove ${picture}? Sales and orders that use it will no longer show it.`,
    async run({ gateway, args: [picture], options }) {
      const name = nameOf(picture);
      await (await asMerchant(gateway, options.merchant)).call('removePicture', { path: { name } });
      return { value: { name, removed: true }, lines: [`removed ${name}`] };
    },
  }),
];

function nameOf(picture: string): string {
  const name = pictureNameIn(picture);
  if (name === null)
    throw usageFailure(`${picture} is not an uploaded image: find its path with "floodgate pictures list"`);
  return name;
}

async function asMerchant(gateway: Gateway, merchantId: string | undefined): Promise<Gateway> {
  if (merchantId === undefined) return gateway;
  const own = gateway.asAccount(merchantId);
  if ((await own.call('getMe')).merchantId === merchantId) return own;
  throw usageFailure(`cannot access images for ${merchantId} with another merchant's token`);
}

/** Of a folder, its files without the hidden ones, such as `.DS_Store`. */
function filesOf(given: string): string[] {
  if (!statSync(given, { throwIfNoEntry: false })?.isDirectory()) return [given];
  const files = readdirSync(given, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && !entry.name.startsWith('.'))
    .map(({ name }) => path.join(given, name));
  if (files.length === 0) throw usageFailure(`${given} has no files`);
  return files.toSorted();
}

type Total = Omit<Schema<'PicturePage'>, 'items' | 'nextCursor'>;

async function totalOf(gateway: Gateway): Promise<Total> {
  const { usedBytes, bytesMax, count, countMax } = await gateway.call('listPictures', { query: { limit: 1 } });
  return { usedBytes, bytesMax, count, countMax };
}

const totalLine = ({ usedBytes, bytesMax, count, countMax }: Total): string =>
  `${megabytesText(usedBytes)} of ${megabytesText(bytesMax)} used, ${count} of ${countMax} images`;
