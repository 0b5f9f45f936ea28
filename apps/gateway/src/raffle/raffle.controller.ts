import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { Controller } from '@nestjs/common';
import { hasRight, refuse, type Actor, type Outcome, type Refusal } from '@floodgate/contracts';
import { cachedFor } from '../http/caching.js';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { codingsOf } from '../http/codings.js';
import { Operation, writtenByHandler, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { sendPrepared, sendTagged, type Tagged } from '../openapi/tagged-response.js';
import { Services } from '../services.js';
import { pageKeptMs, Raffles } from './raffles.js';

/** Shows a raffle with its draw and its list, to everybody and to staff. */
@Controller()
export class RaffleController {
  constructor(
    private readonly raffles: Raffles,
    private readonly services: Services,
    private readonly clock: PlatformClock,
  ) {}

  @Operation('getRaffle')
  async getRaffle(call: Call<'getRaffle'>): Promise<OperationResult | typeof writtenByHandler> {
    const raffle = await this.raffles.prepared(call.path.saleId);
    return raffle.ok ? sendPrepared(call, raffle.value) : raffle;
  }

  @Operation('getRaffleList')
  async getRaffleList({
    path,
    request,
    reply,
  }: Call<'getRaffleList'>): Promise<OperationResult | typeof writtenByHandler> {
    const page = await this.raffles.page(path.saleId, Number(path.page));
    if (!page.ok) return page;
    reply.headers({
      'content-type': 'application/json; charset=utf-8',
      ...cachedFor(pageKeptMs / 1_000, 'immutable'),
    });
    if (codingsOf(request.headers['accept-encoding']).has('gzip'))
      reply.header('content-encoding', 'gzip').send(page.value);
    else reply.send(await promisify(gunzip)(page.value));
    return writtenByHandler;
  }

  @Operation('getRaffleProof')
  async getRaffleProof(call: Call<'getRaffleProof'>): Promise<OperationResult | typeof writtenByHandler> {
    return sendShared(call, await this.raffles.proof(call.path.saleId));
  }

  @Operation('getRaffleWinners')
  async getRaffleWinners(call: Call<'getRaffleWinners'>): Promise<OperationResult | typeof writtenByHandler> {
    const { saleId, itemId, page } = call.path;
    return sendShared(call, await this.raffles.winners(saleId, itemId, Number(page)));
  }

  @Operation('getRaffleEntryPath')
  getRaffleEntryPath({ path, actor }: Call<'getRaffleEntryPath'>): Promise<OperationResult> {
    return this.raffles.path(path.saleId, actor.accountId);
  }

  @Operation('getAdminRaffle')
  async getAdminRaffle({ path, actor }: Call<'getAdminRaffle'>): Promise<OperationResult> {
    const sale = await this.services.request('get-sale', { actor, saleId: path.id, nowMs: this.clock.nowOrLocalMs() });
    return sale.ok ? forStaff(await this.raffles.read(path.id)) : sale;
  }

  @Operation('drawRaffleWithoutBeacon')
  async drawRaffleWithoutBeacon({ path, actor, body }: Call<'drawRaffleWithoutBeacon'>): Promise<OperationResult> {
    const refusal = hasRight(actor, 'operate') ? null : await this.refuseMerchant(actor, path.id);
    return (
      refusal ?? forStaff(await this.services.request('draw-raffle', { actor, saleId: path.id, reason: body.reason }))
    );
  }

  /** Only promotion knows whose sale it is, and who needs no second person. */
  private async refuseMerchant(actor: Actor, saleId: string): Promise<Refusal | null> {
    const sale = await this.services.request('get-sale', { actor, saleId, nowMs: this.clock.nowOrLocalMs() });
    if (!sale.ok) return sale;
    const isAllowed = await this.services.request('check-self-publishing', { actor });
    if (!isAllowed.ok) return isAllowed;
    return isAllowed.value ? null : refuse('FORBIDDEN', 'needs-second-person');
  }
}

const sendShared = (
  call: Parameters<typeof sendTagged>[0],
  response: Outcome<Tagged>,
): OperationResult | typeof writtenByHandler =>
  response.ok ? sendTagged(call, response.value, cachedFor(1)) : response;

/** Operations for staff have one code for all that is not found. */
const forStaff = (response: OperationResult): OperationResult =>
  !response.ok && response.code === 'SALE_NOT_FOUND' ? refuse('NOT_FOUND', 'raffle-not-found') : response;
