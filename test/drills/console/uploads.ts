import { readFileSync } from 'node:fs';
import { request, type ClientRequest } from 'node:http';
import { beforeAll, expect, it } from '@jest/globals';
import { megabyte, pictureBytesMax } from '@floodgate/contracts';
import { Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { newJpeg, uploadPicture } from '../../support/samples/picture-upload.js';
import type { Platform } from '../../support/platform.js';

export function uploadTests(platformOf: () => Platform): void {
  const file = newJpeg(pictureBytesMax);
  let platform: Platform;
  let api: Api;
  beforeAll(() => {
    platform = platformOf();
    api = new Api(platform.run);
  });

  function gatewayMegabytes(): number {
    const { pid } = platform.run.services.find(({ name }) => name === 'gateway')!;
    return (Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) * 1_024) / megabyte;
  }

  /** Sends all of the file but its last byte. */
  function unfinishedUpload(merchantId: string): ClientRequest {
    const authorization = `Bearer ${api.as(merchantId, 'merchant')}`;
    const headers = { authorization, 'content-length': file.length, connection: 'keep-alive' };
    const upload = request(new URL('/v1/admin/pictures', api.run.gatewayUrl), {
      method: 'POST',
      agent: false,
      headers,
    });
    upload.on('response', (response) => response.resume()).on('error', () => undefined);
    upload.write(file.subarray(0, -1));
    return upload;
  }

  /** The most that the gateway has grown, once it has stopped growing for five seconds. */
  async function growthFrom(before: number): Promise<number> {
    let most = 0;
    let grewAtMs = performance.now();
    const measure = (): void => {
      const grown = gatewayMegabytes() - before;
      if (grown > most + 1) grewAtMs = performance.now();
      most = Math.max(most, grown);
      expect(performance.now() - grewAtMs).toBeGreaterThan(5_000);
    };
    await eventually(measure, { timeoutMs: 60_000 });
    return most;
  }

  it('500 unfinished uploads of 20 merchants add at most 100 MB, and leave room when they end', async () => {
    await uploadPicture(api, 'merchant-0');
    const before = gatewayMegabytes();
    const uploads = Array.from({ length: 500 }, (_, at) => unfinishedUpload(`merchant-${at % 20}`));
    const grown = await growthFrom(before);
    for (const upload of uploads) upload.destroy();
    process.stdout.write(`500 unfinished uploads added ${Math.round(grown)} MB to the gateway\n`);
    expect(grown).toBeLessThanOrEqual(100);
    await eventually(() => uploadPicture(api, 'merchant-0', file));
  });
}
