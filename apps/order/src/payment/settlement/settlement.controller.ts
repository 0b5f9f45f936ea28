import { accept, refuse, refuseField, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { parseJson } from '@floodgate/payment-providers';
import { Answers, packCursor } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { z } from 'zod';
import { PaymentProviders } from '../provider/payment-providers.js';
import { SettlementService } from './settlement.service.js';
import { SettlementStore, type DifferencePlace } from './settlement.store.js';

/**
 * How long a request waits for its comparison. This is shorter than the request's time-out. The auditor reads a longer
 * comparison later, by its id.
 */
const waitMs = 5_000;
const firstPage = 100;
const placeSchema = z.tuple([z.string(), z.string(), z.string()]);

/** Comparisons of a provider's records with ours, for auditors. */
@Controller()
export class SettlementController {
  constructor(
    private readonly providers: PaymentProviders,
    private readonly service: SettlementService,
    private readonly settlements: SettlementStore,
  ) {}

  @Answers('compareSettlement')
  async compare({
    path: { provider: name },
    query,
  }: RequestOf<'compareSettlement'>): Promise<ResponseOf<'compareSettlement'>> {
    const { day = null } = query;
    const provider = this.providers.find(name);
    if (!provider) return refuse('NOT_FOUND', 'provider-not-found');
    const id = await this.service.request(provider, day, waitMs);
    return this.read({ path: { provider: name, id }, query: { limit: firstPage } });
  }

  @Answers('getSettlement')
  async read({
    path: { provider, id },
    query,
  }: Pick<RequestOf<'getSettlement'>, 'path' | 'query'>): Promise<ResponseOf<'getSettlement'>> {
    const { cursor = null, limit } = query;
    const after = placeOf(cursor);
    if (!after) return refuseField('/cursor', 'settlement-cursor-invalid');
    const found = await this.settlements.find(provider, id);
    if (!found) return refuse('NOT_FOUND', 'comparison-not-found');
    const counts = await this.settlements.counts(id);
    const differences = await this.settlements.differences(id, after, limit);
    const last = differences.length === limit ? differences.at(-1) : undefined;
    const nextCursor = last ? packCursor([last.orderId, last.paymentId ?? '', last.kind]) : null;
    return accept({ ...found, counts, differences, nextCursor });
  }
}

/** Not with `unpackCursor`, which takes only ids like ours: the id of an order may come from the provider. */
const placeOf = (cursor: string | null): DifferencePlace | undefined =>
  cursor === null ? ['', '', ''] : placeSchema.safeParse(parseJson(Buffer.from(cursor, 'base64url').toString())).data;
