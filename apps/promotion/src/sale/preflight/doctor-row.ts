import { because } from '@floodgate/contracts';
import type { DoctorReport } from './doctor-report.store.js';
import { passedRow, type Row } from './check-rows.js';

/**
 * The last result of `floodgate doctor`. It only warns, because the error may be repaired already.
 * @param report null if the doctor has never run
 */
export function doctorRow(report: DoctorReport | null): Row {
  if (!report) return passedRow('installation', null, 'doctor-never-ran');
  const { result, checkedAt, findings } = report;
  if (result !== 'failed')
    return passedRow(
      'installation',
      `\`floodgate doctor\` passed at ${checkedAt}${result === 'ok' ? '' : ', with warnings'}.`,
    );
  const failed = new Set(findings.filter((finding) => finding.result === 'failed').map(({ check }) => check));
  return passedRow('installation', null, because('doctor-failed', { checks: [...failed].join(', ') }));
}
