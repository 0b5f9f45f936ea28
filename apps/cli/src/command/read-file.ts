import { readFileSync } from 'node:fs';
import { fileFailure } from '../failure.js';

/** @throws Failure usage */
export function readFile(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw fileFailure(file, 'read', error);
  }
}
