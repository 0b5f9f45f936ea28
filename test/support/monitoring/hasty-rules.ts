import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse, stringify } from 'yaml';
import { rulesDir } from '../../../tools/local-platform/src/observe/observer.js';
import type { RuleFile } from './promql.js';

/** Shorter thresholds, in seconds, for alerts about the age of something. The real ones are too long for a test. */
const ages: Readonly<Record<string, number>> = { SagaStuck: 3, CloseLag: 3, TransactionOld: 5 };

/** Copies the Prometheus rules with short times, so that a test can wait for the alerts. @returns the pattern of the new files */
export function hastyRules(dir: string): string {
  const folder = path.join(dir, 'hasty-rules');
  mkdirSync(folder, { recursive: true });
  for (const name of globSync('*.yaml', { cwd: rulesDir() })) {
    const file = parse(readFileSync(path.join(rulesDir(), name), 'utf8')) as RuleFile;
    for (const rule of file.groups.flatMap((group) => group.rules)) {
      if (rule.for !== undefined) rule.for = '1s';
      const age = rule.alert === undefined ? undefined : ages[rule.alert];
      if (age !== undefined) rule.expr = rule.expr.replace(/> \d+\s*$/, `> ${age}`);
    }
    writeFileSync(path.join(folder, name), stringify(file));
  }
  return path.join(folder, '*.yaml');
}
