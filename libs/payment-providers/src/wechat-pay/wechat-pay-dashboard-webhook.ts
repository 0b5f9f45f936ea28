import { createDecipheriv, hash } from 'node:crypto';

const fieldOf = (xml: string, name: string): string | undefined =>
  new RegExp(`<${name}>(?:<!\\[CDATA\\[)?([^<\\]]+)`).exec(xml)?.[1];

/**
 * The number of the refund that a webhook of the merchant's dashboard names. Such a webhook has the form of API v2: XML, encrypted with the
 * MD5 hash of the APIv2 key (https://pay.weixin.qq.com/wiki/doc/api/wxpay/ch/pay/OfficialPayMent/chapter8_8.shtml). It has no signature,
 * and its cipher does not detect changes, so nothing else in it is trusted. Null: none of the keys fits.
 */
export function refundNoInWebhook(xml: string, keys: readonly string[]): string | null {
  const bytes = Buffer.from(fieldOf(xml, 'req_info') ?? '', 'base64');
  for (const key of keys)
    try {
      const cipher = createDecipheriv('aes-256-ecb', hash('md5', key), null);
      const refundNo = fieldOf(Buffer.concat([cipher.update(bytes), cipher.final()]).toString(), 'out_refund_no');
      if (refundNo !== undefined) return refundNo;
    } catch {
      // It was encrypted with another key.
    }
  return null;
}
