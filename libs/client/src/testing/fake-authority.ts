import { createHash } from 'node:crypto';
import * as asn1 from 'asn1js';
import * as pki from 'pkijs';

export const purposes = { timeStamping: '1.3.6.1.5.5.7.3.8', webServer: '1.3.6.1.5.5.7.3.1' };
const stampContent = '1.2.840.113549.1.9.16.1.4';
const hashIds = { sha1: '1.3.14.3.2.26', sha256: '2.16.840.1.101.3.4.2.1' };

export interface Holder {
  certificate: pki.Certificate;
  keys: CryptoKeyPair;
  pem: string;
}

interface CertificateOptions {
  /** Default: it signs itself. */
  issuer?: Holder;
  keys?: CryptoKeyPair;
  isCa?: boolean;
  purposes?: string[];
  until?: string;
}

let serial = 0;
const nameOf = (name: string) =>
  new pki.RelativeDistinguishedNames({
    typesAndValues: [new pki.AttributeTypeAndValue({ type: '2.5.4.3', value: new asn1.Utf8String({ value: name }) })],
  });

export async function makeCertificate(name: string, options: CertificateOptions = {}): Promise<Holder> {
  const { issuer, isCa = false, purposes: keyPurposes, until = '2049-01-01' } = options;
  const keys =
    options.keys ?? (await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify']));
  const extension = (extnID: string, value: pki.BasicConstraints | pki.ExtKeyUsage) =>
    new pki.Extension({ extnID, critical: true, extnValue: value.toSchema().toBER() });
  const made = new pki.Certificate({
    version: 2,
    serialNumber: new asn1.Integer({ value: ++serial }),
    subject: nameOf(name),
    issuer: issuer?.certificate.subject ?? nameOf(name),
    notBefore: new pki.Time({ value: new Date('2020-01-01') }),
    notAfter: new pki.Time({ value: new Date(until) }),
    extensions: [
      extension('2.5.29.19', new pki.BasicConstraints({ cA: isCa })),
      ...(keyPurposes ? [extension('2.5.29.37', new pki.ExtKeyUsage({ keyPurposes }))] : []),
    ],
  });
  await made.subjectPublicKeyInfo.importKey(keys.publicKey);
  await made.sign((issuer?.keys ?? keys).privateKey, 'SHA-256');
  const der = made.toSchema(true).toBER();
  const lines = Buffer.from(der)
    .toString('base64')
    .replaceAll(/.{64}(?!$)/g, '$&\n');
  const pem = `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----`;
  return { certificate: pki.Certificate.fromBER(der), keys, pem };
}

export interface StampOptions {
  /** The signer first. */
  chain: Holder[];
  at: string;
  accuracySeconds?: number;
  hash?: keyof typeof hashIds;
  contentType?: string;
}

/** A token of RFC 3161. Unlike `openssl ts`, it takes any time, so that it can precede a recorded round, and any certificate. */
export async function makeStamp(data: string, options: StampOptions): Promise<Uint8Array> {
  const { chain, at, accuracySeconds: seconds, hash = 'sha256', contentType = stampContent } = options;
  const { certificate, keys } = chain[0]!;
  const digest = (name: string, bytes: string | Uint8Array) =>
    new asn1.OctetString({ valueHex: Uint8Array.from(createHash(name).update(bytes).digest()) });
  const info = new pki.TSTInfo({
    version: 1,
    policy: '1.2.3',
    serialNumber: new asn1.Integer({ value: ++serial }),
    genTime: new Date(at),
    messageImprint: new pki.MessageImprint({
      hashAlgorithm: new pki.AlgorithmIdentifier({ algorithmId: hashIds[hash] }),
      hashedMessage: digest(hash, data),
    }),
    ...(seconds ? { accuracy: new pki.Accuracy({ seconds }) } : {}),
  });
  const valueHex = info.toSchema().toBER();
  const attributes = [
    new pki.Attribute({ type: '1.2.840.113549.1.9.3', values: [new asn1.ObjectIdentifier({ value: contentType })] }),
    new pki.Attribute({ type: '1.2.840.113549.1.9.4', values: [digest('sha256', new Uint8Array(valueHex))] }),
  ];
  const signer = new pki.SignerInfo({
    version: 1,
    sid: new pki.IssuerAndSerialNumber({ issuer: certificate.issuer, serialNumber: certificate.serialNumber }),
    signedAttrs: new pki.SignedAndUnsignedAttributes({ type: 0, attributes }),
  });
  const eContent = new asn1.OctetString({ valueHex });
  const signed = new pki.SignedData({
    version: 3,
    encapContentInfo: new pki.EncapsulatedContentInfo({ eContentType: contentType, eContent }),
    signerInfos: [signer],
    certificates: chain.map((one) => one.certificate),
  });
  await signed.sign(keys.privateKey, 0, 'SHA-256');
  const token = new pki.ContentInfo({ contentType: pki.ContentInfo.SIGNED_DATA, content: signed.toSchema(true) });
  return new Uint8Array(token.toSchema().toBER());
}

export interface FakeAuthority {
  root: Holder;
  /** The signer, and the authority between it and the root. */
  chain: [Holder, Holder];
}

export async function fakeAuthority(): Promise<FakeAuthority> {
  const limited = { purposes: [purposes.timeStamping] };
  const root = await makeCertificate('Test Root', { isCa: true });
  const between = await makeCertificate('Test Stamping CA', { issuer: root, isCa: true, ...limited });
  return { root, chain: [await makeCertificate('Test Witness', { issuer: between, ...limited }), between] };
}
