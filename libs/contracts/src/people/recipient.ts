import { z } from 'zod';

/** What the page of a sale asks buyers for, after they have reserved. */
export const recipientKinds = ['none', 'contact', 'address'] as const;
export type RecipientKind = (typeof recipientKinds)[number];

/**
 * Who gets an order, and where. Texts are as the person typed them; the gateway has checked them. `lines`: the street, and whatever else
 * stands between name and city. `region`: a state or province. `country`: a code of ISO 3166-1 with two letters.
 */
export const recipientSchema = z.object({
  name: z.string(),
  mail: z.string().optional(),
  phone: z.string().optional(),
  lines: z.array(z.string()).optional(),
  city: z.string().optional(),
  region: z.string().optional(),
  postalCode: z.string().optional(),
  country: z.string().optional(),
});
export type Recipient = z.infer<typeof recipientSchema>;
