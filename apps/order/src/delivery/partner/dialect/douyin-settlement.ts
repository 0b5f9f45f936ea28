import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { Settlement } from './dialect.js';
import { DouyinError, type DouyinClient } from './douyin.client.js';

const path = '/goodlife/v1/fulfilment/certificate/verify/';
const responseSchema = z.object({ verify_results: z.tuple([z.object({ result: z.int() })]) });
/** 0: settled now. 1208 and 2: settled before, by a call whose response was lost or by the merchant's own till. */
const settledResults: ReadonlySet<number> = new Set([0, 1_208, 2]);

/**
 * Reports a redeemed voucher with the call 验券. If staff have replaced the code, Douyin knows only one of the voucher's codes, so they are
 * tried in turn.
 */
export async function settleAtDouyin(client: DouyinClient, settlement: Settlement): Promise<void> {
  const refusals: DouyinError[] = [];
  for (const code of settlement.codes) {
    try {
      return await verify(client, settlement, code);
    } catch (error) {
      if (!(error instanceof DouyinError)) throw error;
      refusals.push(error);
    }
  }
  throw refusals[0]!;
}

async function verify(client: DouyinClient, { orderId, storeId }: Settlement, code: string): Promise<void> {
  // Douyin's idempotency key: each retry of this request must have the same one.
  const key = createHash('sha256').update(`${orderId} ${storeId} ${code}`).digest('hex').slice(0, 32);
  const response = await client.call(path, { verify_token: key, poi_id: storeId, order_id: orderId, codes: [code] });
  const result = responseSchema.safeParse(response).data?.verify_results[0].result;
  if (result === undefined) throw new Error(`Douyin has answered ${path} without a result`);
  if (!settledResults.has(result)) throw new DouyinError(path, result);
}
