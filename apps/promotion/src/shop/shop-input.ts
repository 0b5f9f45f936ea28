import {
  accept,
  correctedCountry,
  countryCodes,
  countryFault,
  isCountry,
  pictureSchema,
  textSchema,
  type Outcome,
  type Shop,
} from '@floodgate/contracts';
import { z } from 'zod';
import { faultsOf, invalid } from '../sale/draft/sale-input.js';

const color = z.string().regex(/^#[0-9a-f]{6}$/i, 'must be a colour such as #0a7d4f');
const page = textSchema(2_048).refine(
  (url) => URL.canParse(url) && new URL(url).protocol === 'https:',
  'must begin with https://',
);
const countries = z
  .array(z.string().refine(isCountry, countryFault))
  .max(countryCodes.length)
  .transform((codes) => [...new Set(codes.map(correctedCountry))]);

const shopInputSchema = z.strictObject({
  name: textSchema(100),
  legalName: textSchema(200).nullish(),
  address: z.array(textSchema(200)).min(1).max(6).nullish(),
  taxNumber: textSchema(50).nullish(),
  logoUrl: pictureSchema.nullish(),
  accentColor: color.nullish(),
  backgroundColor: color.nullish(),
  imprintUrl: page.nullish(),
  returnsUrl: page.nullish(),
  privacyUrl: page.nullish(),
  termsUrl: page.nullish(),
  termsVersion: textSchema(100)
    .refine((text) => !/\p{Cc}/u.test(text), 'must be one line of text')
    .nullish(),
  countries: countries.nullish(),
}) satisfies z.ZodType<{ [Field in keyof Shop]: Shop[Field] | null }>;

/** Checks a profile, and leaves out the fields that are null. Refuses with `INVALID_REQUEST` and every fault in `errors`. */
export function readShop(raw: unknown): Outcome<Shop> {
  const parsed = shopInputSchema.safeParse(raw);
  if (!parsed.success) return invalid(parsed.error.issues.flatMap(faultsOf));
  if (parsed.data.termsVersion && !parsed.data.termsUrl)
    return invalid([{ path: '/termsUrl', message: 'is needed with termsVersion' }]);
  const given = Object.entries(parsed.data).filter(([, value]) => value !== null && value !== undefined);
  return accept(Object.fromEntries(given) as unknown as Shop);
}
