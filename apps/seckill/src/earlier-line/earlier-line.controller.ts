import { accept, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { EarlierLineStore } from './earlier-line.store.js';

/** Hands the lines in Redis over to the order service, and forwards what gateways of 1.1 still send here during a rolling update. */
@Controller()
export class EarlierLineController {
  constructor(
    private readonly store: EarlierLineStore,
    private readonly client: RequestClient,
  ) {}

  @Answers('list-earlier-lines')
  async list(): Promise<ResponseOf<'list-earlier-lines'>> {
    return { saleIds: await this.store.list() };
  }

  @Answers('read-earlier-line')
  async read({ saleId, cursor }: RequestOf<'read-earlier-line'>): Promise<ResponseOf<'read-earlier-line'>> {
    return { line: await this.store.line(saleId), ...(await this.store.places(saleId, cursor)) };
  }

  @Answers('join-line')
  async join({ saleId, accounts }: RequestOf<'join-line'>): Promise<ResponseOf<'join-line'>> {
    const people = accounts.map(({ pseudonym, ofPerson }) =>
      ofPerson ? [pseudonym, ofPerson.pseudonym] : [pseudonym],
    );
    const taken = await this.client.request('take-line-places', { saleId, saleVersion: 0, people });
    if (!taken.ok) return taken;
    const { places } = taken.value;
    return accept({
      numbers: places.map(({ number }) => number),
      ofPersons: [...places.keys()].filter((at) => places[at]!.pseudonym !== accounts[at]!.pseudonym),
    });
  }

  @Answers('set-line-pace')
  setPace(request: RequestOf<'set-line-pace'>): Promise<ResponseOf<'set-line-pace'>> {
    return this.client.request('set-call-pace', request);
  }
}
