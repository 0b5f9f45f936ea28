import { execFileSync } from 'node:child_process';
import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

// Imported by a variable name, because the package does not export this file and its types.
const signing = 'alipay-sdk/dist/esm/util.js';
const { signatureV3 } = (await import(signing)) as { signatureV3: (content: Buffer, key: string) => string };

export const pemOf = (key: KeyObject): string =>
  key.export({ format: 'pem', type: key.type === 'private' ? 'pkcs8' : 'spki' });

/** Signs with the function of Alipay's own package. */
export const signedByAlipay = (content: Buffer, key: KeyObject): string => signatureV3(content, pemOf(key));

/** 系统繁忙 in GBK, and 瞹, whose second byte is that of `}`. */
export const gbkText = Buffer.from('cfb5cdb3b7b1c3a6b27d', 'hex');

/** The three files of a merchant in the certificate mode. Like the real ones, two are chains, and one root has no RSA signature. */
export function certificateFiles(
  merchant: KeyObject,
  alipay: KeyObject,
): { app: string; alipay: string; root: string } {
  const folder = mkdtempSync(path.join(tmpdir(), 'alipay-'));
  const certificate = (name: string, key: KeyObject): string => {
    const file = path.join(folder, 'key.pem');
    writeFileSync(file, pemOf(key));
    const subject = `/C=CN/O=Ant Financial/OU=Certification Authority/CN=${name}`;
    return execFileSync('openssl', ['req', '-x509', '-key', file, '-days', '365', '-subj', subject], {
      encoding: 'utf8',
    });
  };
  try {
    const other = certificate('Root S1', generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey);
    const first = certificate('Root R1', merchant);
    const second = certificate('Root R2', alipay);
    return {
      app: certificate('App', merchant),
      alipay: certificate('Alipay', alipay) + first,
      root: other + first + second,
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
