import { Controller } from '@nestjs/common';
import { accept, merchantOf, scopesOf, selfPublishingOperations, type Actor, type Scope } from '@floodgate/contracts';
import { operations } from '../openapi/openapi-document.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { Callers } from './callers.js';

/** The console must open also while promotion is away. It then offers only what every merchant may do. */
const permissionTimeoutMs = 2_000;

/** Tells a page whose token it has, and what this account may do. */
@Controller()
export class MeController {
  constructor(
    private readonly callers: Callers,
    private readonly services: Services,
  ) {}

  @Operation('getMe')
  async getMe({ actor, request }: Call<'getMe'>): Promise<OperationResult> {
    // The actor has only roles that the platform knows. The response names all roles of the token, which shows a misspelt one.
    const caller = await this.callers.of(request);
    const { accountId, roles } = caller && caller !== 'unavailable' ? caller : actor;
    return accept({
      accountId,
      roles,
      merchantId: merchantOf(actor),
      operations: await this.operationsOf(actor),
    });
  }

  private async operationsOf(actor: Actor): Promise<Record<string, Scope>> {
    const scopes = scopesOf(actor, operations.values());
    const asMerchant = selfPublishingOperations.filter((name) => scopes[name] === 'own');
    if (asMerchant.length === 0) return scopes;
    const isAllowed = await this.services.request('check-self-publishing', { actor }, permissionTimeoutMs);
    if (!isAllowed.ok || !isAllowed.value) for (const name of asMerchant) delete scopes[name];
    return scopes;
  }
}
