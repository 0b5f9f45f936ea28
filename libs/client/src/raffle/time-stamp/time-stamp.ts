// The entry `@floodgate/client/time-stamp`: time stamps of RFC 3161. It needs pkijs, and web cryptography.
import { Certificate, CertificateChainValidationEngine, checkCA, ContentInfo, SignedData, TSTInfo } from 'pkijs';
import type { ExtKeyUsage } from 'pkijs';
import { publicWitnessRoots } from './public-roots.js';
import type { TimeStampCheck } from './time-stamp-check.js';

export { publicWitnessRoots, type TimeStampCheck };

const ids = {
  stampContent: '1.2.840.113549.1.9.16.1.4',
  contentType: '1.2.840.113549.1.9.3',
  purposes: '2.5.29.37',
  timeStamping: '1.3.6.1.5.5.7.3.8',
  commonName: '2.5.4.3',
};

/** SHA-256, SHA-384 and SHA-512. With SHA-1, one stamp could stand for two lists. */
const strongHashes = ['2.16.840.1.101.3.4.2.1', '2.16.840.1.101.3.4.2.2', '2.16.840.1.101.3.4.2.3'];

/** Authorities send about three. */
const certificatesMax = 10;

/**
 * Checks that an authority has stamped this data. It does not ask whether a certificate was revoked.
 * @param token a `TimeStampToken` in DER, with the authority's certificates
 * @param data the stamped bytes themselves, not their hash
 * @param roots texts in PEM, each with one certificate or several. Never pass roots that came with the stamp.
 * @throws if `roots` cannot be read, or without web cryptography, which pages without https lack
 */
export async function checkTimeStamp(
  token: Uint8Array,
  data: Uint8Array,
  roots: readonly string[] = publicWitnessRoots,
): Promise<TimeStampCheck> {
  if (!globalThis.crypto?.subtle) throw new TypeError('The check of a time stamp needs web cryptography.');
  const trusted = roots.flatMap(certificatesIn);
  const stamp = await readSigned(token, data).catch(() => 'it is no signed time stamp of this data');
  if (typeof stamp === 'string') return { is: 'invalid', reason: stamp };
  const { info, signer } = stamp;
  const { seconds = 0, millis = 0, micros = 0 } = info.accuracy ?? {};
  const atMs = info.genTime.getTime();
  const name = signer.subject.typesAndValues.find(({ type }) => type === ids.commonName);
  return {
    is: (await leadsToRoot(stamp, trusted)) ? 'trusted' : 'unknown-authority',
    atMs,
    latestAtMs: atMs + Math.max(1_000, seconds * 1_000 + millis + Math.ceil(micros / 1_000)),
    authority: name?.value.valueBlock.value ?? '',
  };
}

/** @throws if the text has no certificate, or a damaged one */
function certificatesIn(pem: string): Certificate[] {
  const blocks = [...pem.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g)];
  if (blocks.length === 0) throw new TypeError('A root of a time-stamping authority must be a certificate in PEM.');
  return blocks.map(([, text = '']) => Certificate.fromBER(Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0))));
}

interface Stamp {
  info: TSTInfo;
  signer: Certificate;
  others: Certificate[];
}

/** @returns the stamp, or what is wrong with it */
async function readSigned(token: Uint8Array, data: Uint8Array): Promise<Stamp | string> {
  const signed = new SignedData({ schema: ContentInfo.fromBER(Uint8Array.from(token)).content });
  const { encapContentInfo, signerInfos, certificates = [] } = signed;
  const signedType = signerInfos[0]?.signedAttrs?.attributes.find(({ type }) => type === ids.contentType);
  // For any other type, pkijs would check the signature, but not the data.
  if (![encapContentInfo.eContentType, signedType?.values[0]?.getValue()].every((id) => id === ids.stampContent))
    return 'it is a signed message, but no time stamp';
  if (certificates.length > certificatesMax) return `it has more than ${certificatesMax} certificates`;
  const info = TSTInfo.fromBER(encapContentInfo.eContent!.getValue());
  const hashes = [info.messageImprint.hashAlgorithm, signerInfos[0]!.digestAlgorithm];
  if (!hashes.every(({ algorithmId }) => strongHashes.includes(algorithmId))) return 'its hash function is weak';
  const found = await signed.verify({ signer: 0, data: Uint8Array.from(data).buffer, extendedMode: true });
  const signer = found.signerCertificate;
  if (!found.signatureVerified || !signer) return 'its signature is wrong';
  const others = certificates.filter((one): one is Certificate => one instanceof Certificate && !!checkCA(one, signer));
  return { info, signer, others };
}

/** Whether the certificates lead to one of the roots, and were valid at the time of the stamp. */
async function leadsToRoot({ info, signer, others }: Stamp, roots: Certificate[]): Promise<boolean> {
  // The same roots also stand behind the certificates of web sites and of programs, which anybody can buy.
  if (purposesOf(signer)?.join() !== ids.timeStamping) return false;
  const unused = new Set(others.filter((one) => purposesOf(one)?.includes(ids.timeStamping) ?? true));
  const engine = new CertificateChainValidationEngine({
    trustedCerts: roots,
    certs: [signer],
    checkDate: info.genTime,
    // The search of pkijs fails if a root is also signed by an older one, as DigiCert's is, and never ends in a circle of certificates.
    findIssuer: async (certificate) => {
      for (const issuer of [...roots, ...unused]) {
        if (!certificate.issuer.isEqual(issuer.subject) || !(await certificate.verify(issuer))) continue;
        unused.delete(issuer);
        return [issuer];
      }
      return [];
    },
  });
  return engine.verify().then(
    ({ result }) => result,
    () => false,
  );
}

/** Undefined: the certificate does not limit its purposes. */
function purposesOf({ extensions = [] }: Certificate): string[] | undefined {
  const found = extensions.find(({ extnID }) => extnID === ids.purposes);
  return found && ((found.parsedValue as ExtKeyUsage | undefined)?.keyPurposes ?? []);
}
