import { checkTimeStamp } from '@floodgate/client/time-stamp';
import { expect, it } from '@jest/globals';
import { WitnessServer } from '../support/servers/witness-server.js';

it('the client trusts a stamp of `openssl ts`, only for its text and with its root', async () => {
  const witness = await WitnessServer.start();
  try {
    const token = Buffer.from(await witness.stamp('the list'), 'base64');
    const found = await Promise.all([
      checkTimeStamp(token, Buffer.from('the list'), [witness.rootPem]),
      checkTimeStamp(token, Buffer.from('another list'), [witness.rootPem]),
      checkTimeStamp(token, Buffer.from('the list')),
    ]);
    expect(found.map(({ is }) => is)).toEqual(['trusted', 'invalid', 'unknown-authority']);
  } finally {
    await witness.stop();
  }
});
