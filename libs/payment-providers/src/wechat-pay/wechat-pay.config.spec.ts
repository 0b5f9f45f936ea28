import { expect, it } from '@jest/globals';
import { wechatPayConfig } from './wechat-pay.config.js';

const certificate = `-----BEGIN CERTIFICATE-----
MIIB7jCCAVegAwIBAgIIClfwnv3Alt4wDQYJKoZIhvcNAQELBQAwDzENMAsGA1UE
AwwEdGVzdDAeFw0yNjEyMjYxNTQ3MDZaFw0zMTEyMjUxNTQ3MDZaMA8xDTALBgNV
BAMMBHRlc3QwgZ8wDQYJKoZIhvcNAQEBBQADgY0AMIGJAoGBALkCnalk/MSiJeeg
0eox/lyx43eAv+m73xVxGVzUSDIgitennMoAaBc5GvqPE0kWjqKyWdjetXFFnxyF
+Uu0a74YUT8iCVfzdV1WOpFiAzVO4G+zxi0H4I4HoQcpCpKcH1T7oZ6Ql5gRiQoR
v75Zde2NawFohNtYgVY2CckxMGqFAgMBAAGjUzBRMB0GA1UdDgQWBBQD+NTpodjH
VeFmx2TAJvdfqD2ThjAfBgNVHSMEGDAWgBQD+NTpodjHVeFmx2TAJvdfqD2ThjAP
BgNVHRMBAf8EBTADAQH/MA0GCSqGSIb3DQEBCwUAA4GBAC/BnF6ZRkJzPsVeXl2t
5XgXFUKnMoHQaYJk/HyUy8w9ywZ8lX29nJoQkdXs/davv18MzTibJ/Mzi+tYr0aY
XdSP2ea6cJnSuLRoCcMdxie1QeXsOOeCez6gDKOU8l8BtWEVL8J94AD40RO7s5tV
0gP8yQXMLpeWHes26kePMNy0
-----END CERTIFICATE-----`;

it('takes a platform certificate, and reads its serial number if none is given', () => {
  const keys = wechatPayConfig.WECHAT_PAY_PUBLIC_KEYS.parse(`${certificate},5157F09EFDC096DE:${certificate}`);
  expect(keys?.map(({ id }) => id)).toEqual(['0A57F09EFDC096DE', '5157F09EFDC096DE']);
});
