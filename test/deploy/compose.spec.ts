import { expect, it } from '@jest/globals';
import { composeRules, readComposition } from './compose.js';

const composition = readComposition();

it.each(Object.entries(composeRules))('in Compose, %s', (_name, rule) => expect(rule(composition)).toEqual([]));
