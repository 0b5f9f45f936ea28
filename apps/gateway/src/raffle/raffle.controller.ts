import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { Controller } from '@nestjs/common';
import { refuse } from '@floodgate/contracts';
import { PlatformClock } from '../board/platform-clock.js';
import { codingsOf } from '../http/codings.js';
import { Operation, writtenByHandler, type Answer, type Call } from '../openapi/operation.decorator.js';
import { sendTagged } from '../openapi/tagged-answer.js';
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
  async getRaffle(call: Call<'getRaffle'>): Promise<Answer | typeof writtenByHandler> {
    const raffle = await this.raffles.recent(call.path.saleId);
    return raffle.ok ? sendTagged(call, raffle.value, { 'cache-control': 'public, max-age=1' }) : raffle;
  }

  @Operation('getRaffleList')
  async getRaffleList({ path, request, reply }: Call<'getRaffleList'>): Promise<Answer | typeof writtenByHandler> {
    const page = await this.raffles.page(path.saleId, Number(path.page));
    if (!page.ok) return page;
    reply.headers({
      'content-type': 'application/json; charset=utf-8',
      'cache-control': `public, max-age=${pageKeptMs / 1_000}, immutable`,
      vary: 'accept-encoding, origin',
    });
    if (codingsOf(request.headers['accept-encoding']).has('gzip'))
      reply.header('content-encoding', 'gzip').send(page.value);
    else reply.send(await promisify(gunzip)(page.value));
    return writtenByHandler;
  }

  @Operation('getAdminRaffle')
  async getAdminRaffle({ path, actor }: Call<'getAdminRaffle'>): Promise<Answer> {
    const sale = await this.services.ask('get-sale', { actor, saleId: path.id, nowMs: this.clock.nowOrLocalMs() });
    return sale.ok ? forStaff(await this.raffles.read(path.id)) : sale;
  }

  @Operation('drawRaffleWithoutBeacon')
  async drawRaffleWithoutBeacon({ path, actor, body }: Call<'drawRaffleWithoutBeacon'>): Promise<Answer> {
    return forStaff(await this.services.ask('draw-raffle', { actor, saleId: path.id, reason: body.reason }));
  }
}

/** Operations for staff have one code for all that is not found. */
const forStaff = (answer: Answer): Answer =>
  !answer.ok && answer.code === 'SALE_NOT_FOUND'
    ? refuse('NOT_FOUND', 'There is no such raffle, it has not begun, or its records were deleted.')
    : answer;
