import { keyOf, whyOf, type Cause, type CheckName, type PreflightView, type SaleWarning } from '@floodgate/contracts';

export type Row = PreflightView['rows'][number];

export const failedRow = (check: CheckName, cause: Cause): Row => ({ ...warningOf(check, cause), ok: false });

/** @param detail what the check has seen. Null: the warning says it */
export function passedRow(check: CheckName, detail: string | null, warning: Cause | null = null): Row {
  if (warning === null) return { check, ok: true, detail: detail ?? whyOf('passed').detail, reason: 'passed' };
  const text = whyOf(warning).detail;
  return { check, ok: true, detail: detail ?? text, warning: text, ...keyOf(warning) };
}

export const warningOf = (check: CheckName | 'pictures' | 'lost-data' | 'queue', cause: Cause): SaleWarning => ({
  check,
  detail: whyOf(cause).detail,
  ...keyOf(cause),
});
