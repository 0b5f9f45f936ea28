import type { Schema } from '../views/schema.js';

export type Finding = Schema<'Finding'>;
export type DoctorCheck = Schema<'DoctorCheck'>;

/** The API's limit. Texts quote the errors of outside servers, which may have any length. */
const textMax = 2_000;

/** Makes the findings of one check of `floodgate doctor`. Only a good result needs no advice. */
export const findingsOf = (check: DoctorCheck) => ({
  ok: (text: string): Finding => ({ check, result: 'ok', text: text.slice(0, textMax) }),
  warning: (text: string, advice: string): Finding => ({
    check,
    result: 'warning',
    text: text.slice(0, textMax),
    advice,
  }),
  failed: (text: string, advice: string): Finding => ({
    check,
    result: 'failed',
    text: text.slice(0, textMax),
    advice,
  }),
});

/** A check without findings has tried nothing, so it has not passed. */
export const worstResult = (findings: readonly Pick<Finding, 'result'>[]): Finding['result'] =>
  (['failed', 'warning', 'ok'] as const).find((word) => findings.some(({ result }) => result === word)) ?? 'failed';
