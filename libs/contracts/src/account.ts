import { z } from 'zod';

/** An account as the identity provider names it: the `sub` of its tokens. OpenID Connect allows 255 ASCII characters. */
export const accountSchema = z.string().regex(/^[ -~]{1,255}$/);
