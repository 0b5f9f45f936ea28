import type { DoctorCheck, Finding } from '@floodgate/contracts';
import { plainText } from '../output/plain-text.js';

const resultWidth = 9;
const checkWidth = ('client-address' satisfies DoctorCheck).length + 2;

/** No table, because it would cut the texts that say what to do. */
export function reportLines(findings: readonly Finding[], isSaved: boolean): string[] {
  const rows = findings.flatMap(({ result, check, text, advice }) => [
    plainText(`${result.padEnd(resultWidth)}${check.padEnd(checkWidth)}${text}`),
    ...(advice === undefined ? [] : [`${''.padEnd(resultWidth + checkWidth)}To do: ${plainText(advice)}`]),
  ]);
  const unsaved = isSaved ? [] : ['this result could not be saved, so the console still shows an older one'];
  return [...rows, '', summary(findings), ...unsaved];
}

function summary(findings: readonly Finding[]): string {
  const namesOf = (wanted: Finding['result']): string =>
    [...new Set(findings.filter(({ result }) => result === wanted).map(({ check }) => check))].join(', ');
  const failed = namesOf('failed');
  const warned = namesOf('warning');
  if (failed) return `failed: ${plainText(failed)}`;
  return warned ? `passed, with warnings: ${plainText(warned)}` : 'all checks passed';
}
