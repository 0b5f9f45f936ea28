import { Controller } from '@nestjs/common';
import { accept, merchantOf, scopesOf } from '@floodgate/contracts';
import { operations } from '../openapi/openapi.document.js';
import { Operation, type Answer, type Call } from '../openapi/operation.decorator.js';
import { Callers } from './callers.js';

/** Tells a page whose token it has, and what this account may do. */
@Controller()
export class MeController {
  constructor(private readonly callers: Callers) {}

  @Operation('getMe')
  async getMe({ actor, request }: Call<'getMe'>): Promise<Answer> {
    // The actor has only roles that the platform knows. The answer names all roles of the token, which shows a misspelt one.
    const caller = await this.callers.of(request);
    const { accountId, roles } = caller && caller !== 'unavailable' ? caller : actor;
    return accept({
      accountId,
      roles,
      merchantId: merchantOf(actor),
      operations: scopesOf(actor, operations.values()),
    });
  }
}
