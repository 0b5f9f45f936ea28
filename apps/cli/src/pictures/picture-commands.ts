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
  about: 'the merchant; only for the platform on this machine',
} as const;

export const pictureCommands: readonly Command[] = [
  command({
    name: 'pictures upload',
    about: 'upload pictures, and print the paths for sales and logos',
    details: [
      `JPEG, PNG, WebP or AVIF, at most 5 MB and ${picturePixelsMax / 1e6} megapixels each. The platform turns them upright, removes their metadata and makes smaller sizes. The same file again is stored once. A picture that nothing uses is removed after ${unusedPictureDays} days.`,
    ],
    operation: 'uploadPicture',
    parameters: [{ name: 'file', about: 'a picture, or a folder with only pictures' }],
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
    about: "a merchant's pictures, newest first, and how much of the total they use",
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
      const more = listed.more ? ['(there is more: raise --limit)'] : [];
      return { value: { ...listed, ...total }, lines: [...rows, ...more, totalLine(total)] };
    },
  }),
  command({
    name: 'pictures remove',
    about: 'take a picture offline, with all its sizes',
    details: [
      'It is offline within a minute, also if a sale or a shop names it. Browsers and a CDN keep their copies.',
      'If another merchant has uploaded the same file, it stays online. An operator removes it for all merchants.',
    ],
    operation: 'removePicture',
    parameters: [{ name: 'picture', about: 'its path or its whole address' }],
    options: [merchantOption],
    confirm: ([picture = '']) => `Remove ${picture}? Sales and orders that name it then show no picture.`,
    async run({ gateway, args: [picture], options }) {
      const name = nameOf(picture);
      await (await asMerchant(gateway, options.merchant)).call('removePicture', { path: { name } });
      return { value: { name, removed: true }, lines: [`${name} is removed`] };
    },
  }),
];

function nameOf(picture: string): string {
  const name = pictureNameIn(picture);
  if (name === null)
    throw usageFailure(`${picture} is no uploaded picture: "floodgate pictures list" shows their paths`);
  return name;
}

async function asMerchant(gateway: Gateway, merchantId: string | undefined): Promise<Gateway> {
  if (merchantId === undefined) return gateway;
  const own = gateway.asAccount(merchantId);
  if ((await own.call('getMe')).merchantId === merchantId) return own;
  throw usageFailure(`only ${merchantId} has access to its pictures, and the token is another merchant's`);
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
  `${megabytesText(usedBytes)} of ${megabytesText(bytesMax)} used, ${count} of ${countMax} pictures`;
