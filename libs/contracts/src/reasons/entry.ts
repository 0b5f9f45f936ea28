/**
 * The English text of a reason. An error of one field may have two: `message` follows the field's path in `errors`, and `detail` stands
 * alone.
 */
export type Sentence = string | readonly [message: string, detail: string];

/** A reason with parameters. The example gives them their types, and the reference shows it. */
export interface WithParams<Params> {
  example: Params;
  sentence: (params: Params) => Sentence;
}

export type Catalogue = Record<string, Sentence | { example: object; sentence: (params: never) => Sentence }>;

/** Parameters are JSON: amounts are `Money`, times are RFC 3339, and lists are arrays. */
export const withParams = <Params extends object>(
  example: Params,
  sentence: (params: NoInfer<Params>) => Sentence,
): WithParams<Params> => ({ example, sentence });

export const sampleId: string = '0193a5c4-7b1e-7c3a-9f2d-5e8b1a4c6d70';
export const sampleTime: string = '2026-11-27T10:00:00.000Z';
export const sampleMoney = { amount: 1_990, currency: 'EUR' };
