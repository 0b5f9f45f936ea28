import { accept, refuseCursor, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { StuckSagaStore } from './stuck-saga.store.js';

/** Requests of the gateway for operators; the gateway has checked their role. */
@Controller()
export class StuckSagaController {
  constructor(private readonly sagas: StuckSagaStore) {}

  @Answers('listSagas')
  async list({ query }: RequestOf<'listSagas'>): Promise<ResponseOf<'listSagas'>> {
    const { limit, cursor = null } = query;
    const page = await this.sagas.page(limit, cursor);
    return page ? accept(page) : refuseCursor();
  }
}
