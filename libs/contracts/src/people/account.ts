import { z } from 'zod';
import { zodRule } from '../reasons/reason.js';
import { anyMailAddress, isMailAddress } from './mail-address.js';

/** An account as the identity provider names it: the `sub` of its tokens. OpenID Connect allows 255 ASCII characters. */
export const accountSchema = z.string().regex(/^[ -~]{1,255}$/);

/** A mail address in a message. The service that took it from outside has decided whether it may be a rare one. */
export const mailAddressSchema = z
  .string()
  .refine((text) => isMailAddress(text, anyMailAddress), zodRule('mail-address-invalid'));
