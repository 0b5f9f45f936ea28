import { Controller } from '@nestjs/common';
import { refuse } from '@floodgate/contracts';
import { RefusalReport } from '../refusal-report.js';
import { SaleCatalogue } from '../../sale-cache/sale-catalogue.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { Services, isRefusal } from '../../services.js';
import { Audiences } from './audiences.js';
import { WrongCodes } from './wrong-codes.js';

@Controller()
export class AudienceController {
  constructor(
    private readonly services: Services,
    private readonly catalogue: SaleCatalogue,
    private readonly audiences: Audiences,
    private readonly wrongCodes: WrongCodes,
    private readonly report: RefusalReport,
  ) {}

  /**
   * Adds the account to the audience of a sale if the given code is right. An account that guesses codes is reported
   * for abuse.
   */
  @Operation('joinAudience')
  async joinAudience({ actor: { accountId }, path, body }: Call<'joinAudience'>): Promise<OperationResult> {
    const document = await this.catalogue.find(path.saleId);
    if (isRefusal(document)) return document;
    if (!document.audience?.byCode) return refuse('NOT_ELIGIBLE', 'sale-has-no-invitations');
    const joined = await this.services.request('join-audience', {
      saleId: document.saleId,
      accountId,
      code: body.code,
    });
    if (joined.ok) await this.audiences.settle(document, accountId);
    else if (joined.code === 'NOT_ELIGIBLE' && this.wrongCodes.isGuess(document.saleId, accountId, body.code))
      this.report.noteAbuse(document.saleId, accountId);
    return joined;
  }
}
