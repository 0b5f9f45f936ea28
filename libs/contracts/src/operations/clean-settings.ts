import { withoutBlanks } from '../without-blanks.js';

/**
 * Returns the settings of an environment as people mean them. Editors, CI systems and files leave blanks and carriage
 * returns at the ends of values: they are removed. An empty setting is a missing one.
 */
export function cleanSettings(environment: Readonly<Record<string, string | undefined>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(environment)
      .map(([name, value = '']): [string, string] => [name, withoutBlanks(value)])
      .filter(([, value]) => value !== ''),
  );
}
