import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { AlipaySdk, AlipaySdkConfig } from 'alipay-sdk';
import { Wallets } from '../wallets.js';

/** The three files of a merchant in Alipay's certificate mode, as PEM. */
export interface Certificates {
  app: string;
  alipay: string;
  root: string;
}

export type SerialNumbers = Pick<Required<AlipaySdkConfig>, 'appCertSn' | 'alipayCertSn' | 'alipayRootCertSn'>;

interface Loaded {
  /** Has the merchant's public key in the place of Alipay's, so it verifies what the merchant signs. */
  sdk: AlipaySdk;
  sdkWith: (more: Partial<AlipaySdkConfig>) => AlipaySdk;
  signatureV3: (content: string | Buffer, privateKeyPem: string) => string;
}

/** Signs and verifies for the fake Alipay with Alipay's own package, so that the fake cannot share a mistake with the order service. */
@Injectable()
export class AlipaySigner implements OnModuleInit {
  private loaded!: Loaded;

  constructor(private readonly wallets: Wallets) {}

  /** The package is large, and container images do not have it. So it is loaded only for the fake wallets. */
  async onModuleInit(): Promise<void> {
    if (!this.wallets.settings) return;
    const { AlipaySdk } = await import('alipay-sdk');
    const { signatureV3 } = await import('alipay-sdk/dist/esm/util.js');
    const { alipay, providerKey, merchantKey } = this.wallets.known;
    const sdkWith = (more: Partial<AlipaySdkConfig>): AlipaySdk =>
      new AlipaySdk({ appId: alipay.appId, privateKey: providerKey, keyType: 'PKCS8', ...more });
    this.loaded = { sdk: sdkWith({ alipayPublicKey: merchantKey }), sdkWith, signatureV3 };
  }

  signed(content: string | Buffer): string {
    return this.loaded.signatureV3(content, this.loaded.sdk.config.privateKey);
  }

  /** Whether the merchant has signed this request. */
  isMerchants(form: Readonly<Record<string, string>>): boolean {
    return form['sign_type'] === 'RSA2' && this.loaded.sdk.checkNotifySignV2(form);
  }

  serialNumbersOf({ app, alipay, root }: Certificates): SerialNumbers {
    return this.loaded.sdkWith({ appCertContent: app, alipayPublicCertContent: alipay, alipayRootCertContent: root })
      .config;
  }
}
