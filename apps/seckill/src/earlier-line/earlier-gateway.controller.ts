import { accept, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

/** During a rolling update, gateways of 1.1 still send these requests here. They belong to the order service's queue. */
@Controller()
export class EarlierGatewayController {
  constructor(private readonly client: RequestClient) {}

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
