import { hash, X509Certificate } from 'node:crypto';

/** The files of a merchant in Alipay's certificate mode (公钥证书), besides Alipay's own certificate. */
export interface AlipayCertificates {
  app: X509Certificate;
  roots: readonly X509Certificate[];
}

/** The signature algorithms of RSA. Alipay's file of roots also has one for SM2, which must be left out. */
const rsaOid = '1.2.840.113549.1.1.';

/** The certificates of a PEM file, in their order. Null: it has none, or one is damaged. */
export function certificatesIn(pem: string): X509Certificate[] | null {
  const found = [...pem.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g)];
  try {
    return found.length === 0 ? null : found.map(([, text]) => new X509Certificate(Buffer.from(text!, 'base64')));
  } catch {
    return null;
  }
}

/** Alipay's name of a certificate: the MD5 of its issuer and its decimal serial number, as in `getSN` of alipay-sdk. */
function serialOf({ issuer, serialNumber }: X509Certificate): string {
  return hash('md5', `${issuer.split('\n').toReversed().join(',')}${BigInt(`0x${serialNumber}`)}`);
}

/** The fields that every request has in the certificate mode. */
export function certificateFields({ app, roots }: AlipayCertificates): Record<string, string> {
  const rsaRoots = roots.filter(({ signatureAlgorithmOid: oid }) => oid.startsWith(rsaOid));
  return { app_cert_sn: serialOf(app), alipay_root_cert_sn: rsaRoots.map(serialOf).join('_') };
}
