import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { megabytesText, unusedPictureDays } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { limitOption } from '../command/options.js';
import { usageFailure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';
import { table } from '../output/table.js';
import { uploadPictures } from './picture-files.js';

const role = 'merchant (own pictures)';
const merchantOption = {
  flags: '--merchant <id>',
  about: 'the merchant; only for the platform on this machine',
} as const;

export const pictureCommands: readonly Command[] = [
  command({
    name: 'pictures upload',
    about: 'upload pictures, and print the paths for sales and logos',
    details: [
      `JPEG, PNG, WebP or AVIF, at most 5 MB each. The same file again is stored once. A picture that nothing uses is removed after ${unusedPictureDays} days.`,
    ],
    role,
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
    role,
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
];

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

interface Total {
  usedBytes: number;
  bytesMax: number;
}

async function totalOf(gateway: Gateway): Promise<Total> {
  const { usedBytes, bytesMax } = await gateway.call('listPictures', { query: { limit: 1 } });
  return { usedBytes, bytesMax };
}

const totalLine = ({ usedBytes, bytesMax }: Total): string =>
  `${megabytesText(usedBytes)} of ${megabytesText(bytesMax)} used`;
