// The client's side of RFC 3161. Whether an authority can be trusted is for those who check a raffle to decide, with their own roots.
import { hash, verify, X509Certificate } from 'node:crypto';
import * as asn1 from 'asn1js';

const sha256Id = '2.16.840.1.101.3.4.2.1';
const messageDigestId = '1.2.840.113549.1.9.4';
const hashNames: Partial<Record<string, string>> = {
  [sha256Id]: 'sha256',
  '2.16.840.1.101.3.4.2.2': 'sha384',
  '2.16.840.1.101.3.4.2.3': 'sha512',
};

export interface TimeStamp {
  /** The `TimeStampToken`, in base64. */
  token: string;
  at: Date;
}

/**
 * A `TimeStampReq` that asks for the authority's certificates too. It has no nonce, because an older stamp of the same text would be at
 * least as good.
 */
export function stampRequest(text: string): Buffer {
  const algorithm = new asn1.Sequence({ value: [new asn1.ObjectIdentifier({ value: sha256Id }), new asn1.Null()] });
  const digest = new asn1.OctetString({ valueHex: hash('sha256', text, 'buffer') });
  const imprint = new asn1.Sequence({ value: [algorithm, digest] });
  const value = [new asn1.Integer({ value: 1 }), imprint, new asn1.Boolean({ value: true })];
  return Buffer.from(new asn1.Sequence({ value }).toBER());
}

/**
 * Reads a `TimeStampResp`. A damaged stamp must not be published, because a check would call the raffle wrong.
 * @throws if the response is no signed stamp of this text
 */
export function readStamp(result: Buffer, text: string): TimeStamp {
  const response = asn1.fromBER(result).result;
  const status = (part(response, 0, 0) as asn1.Integer).valueBlock.valueDec;
  if (status > 1) throw new Error(`the authority refuses with status ${status}`);
  const token = part(response, 1);
  const signedData = part(token, 1, 0);
  const content = contentOf(part(signedData, 2, 1, 0));
  const info = asn1.fromBER(content).result;
  if (!contentOf(part(info, 2, 1)).equals(hash('sha256', text, 'buffer')))
    throw new Error('the stamp is of another text');
  if (!isSigned(signedData, content)) throw new Error('the signature of the stamp is wrong');
  return { token: bytesOf(token).toString('base64'), at: (part(info, 4) as asn1.GeneralizedTime).toDate() };
}

/** RFC 5652, section 5.4: one of the certificates has signed attributes, which contain the hash of the content. */
function isSigned(signedData: asn1.AsnType, content: Buffer): boolean {
  const signer = part(signedData, -1, 0);
  const hashName = hashNames[idOf(part(signer, 2))];
  const attributes = part(signer, 3);
  const digest = partsOf(attributes).find((attribute) => idOf(attribute) === messageDigestId);
  if (!hashName || !digest || !contentOf(part(digest, 1, 0)).equals(hash(hashName, content, 'buffer'))) return false;
  const asSet = Buffer.concat([Buffer.of(0x31), bytesOf(attributes).subarray(1)]);
  const certificates = partsOf(part(signedData, 3)).filter((one) => one instanceof asn1.Sequence);
  return certificates.some((certificate) =>
    verify(hashName, asSet, new X509Certificate(bytesOf(certificate)).publicKey, contentOf(part(signer, 5))),
  );
}

const partsOf = (value: asn1.AsnType): asn1.AsnType[] =>
  value instanceof asn1.Constructed ? value.valueBlock.value : [];

/** Descends into a value by the places of its members. */
function part(value: asn1.AsnType, ...places: number[]): asn1.AsnType {
  const found = places.reduce<asn1.AsnType | undefined>((outer, place) => outer && partsOf(outer).at(place), value);
  if (!found) throw new Error('the answer is no time stamp');
  return found;
}

const idOf = (value: asn1.AsnType): string => (part(value, 0) as asn1.ObjectIdentifier).getValue();
const contentOf = (value: asn1.AsnType): Buffer => Buffer.from((value as asn1.OctetString).getValue());
const bytesOf = (value: asn1.AsnType): Buffer => Buffer.from(value.valueBeforeDecodeView);
