import { generateKeyPairSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from '@jest/globals';
import { readSettings, weakSecrets } from './secrets.js';

it.each(['ALIPAY_APP_ID', 'ALIPAY_SELLER_ID', 'ALIPAY_APP_CERTIFICATE', 'WECHAT_PAY_MERCHANT_ID'])(
  'reads %s from a file, as the manifests expect',
  (name) => {
    const file = fileURLToPath(import.meta.url);
    expect(readSettings({ [`${name}_FILE`]: file }).values[name]).toBe(readFileSync(file, 'utf8').trim());
  },
);

it('takes keys as PEM in production, although their lines are short, but no weak secret beside them', () => {
  const pem = generateKeyPairSync('ed25519').publicKey.export({ format: 'pem', type: 'spki' });
  const errorsOf = (PUBLIC_KEYS: string) => weakSecrets({ PUBLIC_KEYS }, ['PUBLIC_KEYS']);
  expect(errorsOf(`${pem}${pem},PUB_KEY_ID_1:${pem}`)).toEqual([]);
  expect(errorsOf(`short,${pem}`)).toHaveLength(1);
});
