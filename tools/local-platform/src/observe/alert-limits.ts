import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { rulesDir } from './observer.js';

interface RuleFile {
  groups: { rules: { alert?: string; expr: string }[] }[];
}

const rules = readdirSync(rulesDir())
  .flatMap((file) => (parse(readFileSync(path.join(rulesDir(), file), 'utf8')) as RuleFile).groups)
  .flatMap((group) => group.rules);

/** The number above which the alert fires. @throws an error if there is no such alert, or it has no such number */
export function limitOf(alert: string): number {
  const limit = [...(rules.find((rule) => rule.alert === alert)?.expr ?? '').matchAll(/ > ([\d.]+)/g)].at(-1)?.[1];
  if (limit === undefined) throw new Error(`there is no alert ${alert} with an upper limit`);
  return Number(limit);
}
