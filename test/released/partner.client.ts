import { createHmac, randomUUID } from 'node:crypto';

import { expectStatus, type Api } from '../support/api.js';

/** Returns a function for a partner's signed calls. `tail` is the path after `/v1/partners/NAME/orders/`. */
export const partnerClient =
  (api: Api, name: string, secret: string) =>
  async (method: string, tail: string, body: object): Promise<any> => {
    const path = `/v1/partners/${name}/orders/${tail}`;
    const t = Math.floor(Date.now() / 1_000);
    const n = randomUUID();
    const signed = `${t}.${n}.${method} ${path}.${JSON.stringify(body)}`;
    const headers = { 'x-signature': `t=${t},n=${n},v1=${createHmac('sha256', secret).update(signed).digest('hex')}` };
    return expectStatus(200, await api.call(method, path, { body, headers }));
  };
