import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus } from '../support/api.js';
import { floodgate } from '../support/cli.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
const { version } = JSON.parse(manifest) as { version: string };

describe('promise: the built programs name the version of package.json', () => {
  let platform: Platform;
  beforeAll(async () => {
    platform = await sharedPlatform();
  });
  afterAll(() => platform?.stop());

  it('in `floodgate --version`', async () => {
    const run = await floodgate(platform.run, ['--version'], { apart: true });
    expect(run).toMatchObject({ exit: 0, out: `${version}\n`, err: '' });
  });

  it('in the OpenAPI document', async () => {
    const document = expectStatus(200, await new Api(platform.run).call('GET', '/openapi.json'));
    expect(document.info.version).toBe(version);
  });

  it('in a metric of every service', async () => {
    const { services } = platform.run;
    expect(services.length).toBeGreaterThan(0);
    for (const { name, internalUrl } of services) {
      const lines = (await (await fetch(`${internalUrl}/metrics`)).text()).split('\n');
      expect(lines.filter((line) => line.startsWith('floodgate_build_info'))).toEqual([
        `floodgate_build_info{version="${version}",service="${name}"} 1`,
      ]);
    }
  });
});
