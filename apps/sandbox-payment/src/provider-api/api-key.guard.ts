import { Injectable, UnauthorizedException, type CanActivate, type ExecutionContext } from '@nestjs/common';
import { hasBearerToken } from '@floodgate/platform';

/** The API keys that the shop may use. There are two while the key is being changed. */
export class ApiKey {
  constructor(readonly values: readonly string[]) {}
}

/** Accepts only requests of the shop: `Authorization: Bearer <SANDBOX_API_KEY>`. */
@Injectable()
export class ApiKeyGuard implements CanActivate {
  constructor(private readonly apiKey: ApiKey) {}

  canActivate(context: ExecutionContext): boolean {
    const { headers } = context.switchToHttp().getRequest<{ headers: { authorization?: string } }>();
    if (!hasBearerToken(headers.authorization, this.apiKey.values))
      throw new UnauthorizedException('wrong or missing API key');
    return true;
  }
}
