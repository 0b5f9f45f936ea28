import { Controller } from '@nestjs/common';
import { codeSchema, codeText, fieldError, refuse, saleOfReservation, type FieldError } from '@floodgate/contracts';
import { Operation, withReplayHeader, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { Services } from '../../services.js';

/** Buyers' codes are typed or copied at a till, so blanks around them are ignored: see {@link codeText}. */
function checkCodes(body: { codes?: unknown } | null): FieldError[] {
  if (!Array.isArray(body?.codes)) return [];
  return body.codes.flatMap((code: unknown, at) => checkCode(code, `/codes/${at}`));
}

const checkCode = (code: unknown, path: string): FieldError[] =>
  typeof code !== 'string' || codeSchema.safeParse(codeText(code)).success ? [] : [fieldError(path, 'code-invalid')];

/** Codes of orders. Their merchant redeems them, operators replace them. */
@Controller()
export class OrderCodesController {
  constructor(private readonly services: Services) {}

  @Operation('redeemCodes', { rule: checkCodes })
  async redeemCodes({ actor, path, body }: Call<'redeemCodes'>): Promise<OperationResult> {
    const rid = path.id;
    return saleOfReservation(rid) === null
      ? notFound()
      : this.services.request('redeem-codes', { ...body, actor, rid, codes: body.codes.map(codeText) });
  }

  @Operation('redeemAtTill', { rule: checkCodes })
  redeemAtTill({ actor, body }: Call<'redeemAtTill'>): Promise<OperationResult> {
    return this.services.request('redeem-at-till', { ...body, actor, codes: body.codes.map(codeText) });
  }

  @Operation('lookUpCode', { rule: (body: { code?: unknown } | null) => checkCode(body?.code, '/code') })
  lookUpCode({ actor, body }: Call<'lookUpCode'>): Promise<OperationResult> {
    return this.services.request('look-up-code', { actor, code: codeText(body.code), fuzzy: body.fuzzy });
  }

  @Operation('reissueCodes', { rule: checkCodes })
  async reissueCodes({ actor, path, headers, body }: Call<'reissueCodes'>): Promise<OperationResult> {
    const rid = path.id;
    if (saleOfReservation(rid) === null) return notFound();
    const response = await this.services.request('reissue-codes', {
      actor,
      rid,
      key: headers['idempotency-key'] ?? '',
      codes: body.codes.map(codeText),
      reason: body.reason,
    });
    return response.ok ? withReplayHeader(response.value.reissued, response.value.replayed) : response;
  }
}

const notFound = () => refuse('NOT_FOUND', 'order-not-found');
