import { Controller, Inject } from '@nestjs/common';
import { accept } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { issueJwt } from './jwt.js';
import { EndedLogins } from './logout/ended-logins.js';
import { tokenRules } from './token-rules.js';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';

/** Long enough for a day of development. */
const tokenLifeMs = 12 * 3_600_000;

/** Issues a token for any account and roles. The route exists only if DEV_LOGIN is on. */
@Controller()
export class DevLoginController {
  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly endedLogins: EndedLogins,
  ) {}

  @Operation('loginDeveloper')
  loginDeveloper({ body }: Call<'loginDeveloper'>): OperationResult {
    const nowMs = this.endedLogins.issueTimeFor(body.accountId, Date.now());
    const expiresMs = Math.floor((nowMs + tokenLifeMs) / 1_000) * 1_000;
    const [secret = ''] = this.config.JWT_SECRET;
    const token = issueJwt(secret, body, nowMs, expiresMs, tokenRules(this.config));
    return accept({ token, expiresAt: isoTime(expiresMs) });
  }
}
