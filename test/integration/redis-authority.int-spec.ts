import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createRedis, setLogLevel } from '@floodgate/platform';
import { testUrl } from '@floodgate/platform/testing';
import { expect, it } from '@jest/globals';
import { makeCertificate, TlsFront } from '../support/servers/tls-front.js';

async function ping(url: string): Promise<string> {
  const redis = createRedis(url, { name: 'test' });
  try {
    await once(redis, 'ready');
    return await redis.ping();
  } finally {
    redis.disconnect();
  }
}

it('a Redis with an authority of its own is trusted only if the URL names the authority', async () => {
  setLogLevel('fatal');
  const folder = mkdtempSync(path.join(tmpdir(), 'redis-authority-'));
  const certificate = makeCertificate(folder);
  const front = new TlsFront(new URL(testUrl('TEST_REDIS_URL')), certificate);
  try {
    const url = await front.start();
    expect(await ping(`${url}?sslrootcert=${certificate.file}`)).toBe('PONG');
    await expect(ping(url)).rejects.toThrow('self-signed certificate');
    await expect(ping(`${url}?sslrootcert=${folder}/none`)).rejects.toThrow('sslrootcert of REDIS_URL cannot be read');
    await expect(ping(`${testUrl('TEST_REDIS_URL')}?sslrootcert=${certificate.file}`)).rejects.toThrow('rediss://');
  } finally {
    front.stop();
    rmSync(folder, { recursive: true });
  }
});
