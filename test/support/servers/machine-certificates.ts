import { existsSync } from 'node:fs';

const debian = '/etc/ssl/certs/ca-certificates.crt';

/**
 * The file with the certificate authorities that this machine trusts, on Debian and Ubuntu. Node needs it if the npm registry is
 * reachable only through a company's proxy with its own authority.
 */
export const machineCertificates: string | undefined = existsSync(debian) ? debian : undefined;
