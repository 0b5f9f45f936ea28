import { randomUUID } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@jest/globals';
import { pictureBytesMax } from '@floodgate/contracts';
import { newJpeg } from '../samples/picture-upload.js';
import type { RecordsStage } from './records-cases.js';

/** The commands for pictures. The cases build on each other. */
export function pictureCases(
  stage: () => Pick<RecordsStage, 'api' | 'dir' | 'ended'>,
): Record<string, () => Promise<void>> {
  const merchantId = `shop-${randomUUID()}`;
  const large = newJpeg(pictureBytesMax);
  const small = newJpeg();
  const ended = (exit: number, args: string) =>
    stage().ended(exit, args, { env: { FLOODGATE_TOKEN: stage().api.as(merchantId, 'merchant') } });
  const listed = async () => (await ended(0, 'pictures list')).out;
  return {
    'pictures upload': async () => {
      const { api, dir } = stage();
      const folder = path.join(dir, 'photos');
      mkdirSync(folder);
      writeFileSync(path.join(folder, 'large.jpg'), large);
      writeFileSync(path.join(folder, 'moving.gif'), 'GIF89a');
      const refused = await ended(2, `pictures upload ${folder}`);
      expect(refused.err).toContain('moving.gif: The file is a GIF');
      expect(await listed()).toContain('0 MB of 5000 MB used');
      const { out } = await ended(0, `pictures upload ${folder}/large.jpg`);
      const served = await fetch(new URL(/\/pictures\/\w{64}\.jpg/.exec(out)![0], api.run.gatewayUrl));
      expect([served.status, served.headers.get('content-type')]).toEqual([200, 'image/jpeg']);
    },
    // Also lists what `sale create` has uploaded.
    'pictures list': async () => {
      const { api, dir } = stage();
      const file = path.join(dir, 'with-pictures.json');
      const write = (...imageUrls: string[]) =>
        writeFileSync(file, JSON.stringify({ ...api.saleInput([{}]), merchantId, imageUrls }));
      writeFileSync(path.join(dir, 'small.jpg'), small);
      write('small.jpg', './missing.jpg');
      expect((await ended(2, `sale create ${file}`)).err).toContain('missing.jpg cannot be read');
      write('small.jpg', './photos/large.jpg', '/images/star.webp');
      const { imageUrls } = JSON.parse((await ended(0, `sale create ${file} --json`)).out);
      expect(imageUrls).toEqual([expect.stringMatching(/^\/pictures\//), expect.any(String), '/images/star.webp']);
      expect(await listed()).toMatch(new RegExp(`${imageUrls[0]} +0.01 MB.*\n${imageUrls[1]} +0.01 MB.*\n0.01 MB of`));
    },
    'pictures remove': async () => {
      const url = /\/pictures\/\w{64}\.jpg/.exec(await listed())![0];
      const address = new URL(`${url}/share.jpg`, stage().api.run.gatewayUrl).href;
      expect((await ended(2, 'pictures remove shoe.jpg --yes')).err).toContain('is not an uploaded image');
      await ended(0, `pictures remove ${address} --yes`);
      expect(await listed()).not.toContain(url);
      expect((await fetch(address)).status).toBe(404);
    },
  };
}
