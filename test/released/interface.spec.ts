import { expect, it } from '@jest/globals';
import * as client from '../../libs/client/src/index.js';
import * as lean from '../../libs/client/src/lean.js';
import * as cryptography from '../../libs/client/src/raffle/cryptography.js';
import * as timeStamp from '../../libs/client/src/raffle/time-stamp/time-stamp.js';
import * as server from '../../libs/client/src/server.js';
import * as testing from '../../libs/client/src/testing.js';
import { files, root } from '../architecture/source.js';
import { compareWithIntended } from './intended-breaks.js';
import { interfaceOf } from './interface.js';
import { lastRelease } from './released-data.js';

// Imported by a variable name. Otherwise the compiler would give React's empty types of elements to the tests of pages.
const load = (name: string): Promise<object> => import(name);
const react = await load('../../libs/client/src/react.ts');

const entries = {
  '.': client,
  './lean': lean,
  './react': react,
  './server': server,
  './testing': testing,
  './time-stamp': timeStamp,
  './cryptography': cryptography,
};

it('knows every entry of the client, because the next release records them all', () => {
  const { exports } = JSON.parse(files('libs/client/package.json')[0]!.text) as { exports: object };
  expect(new Set(Object.keys(exports))).toEqual(new Set([...Object.keys(entries), './package.json']));
});

it('has every name of the last release, except for the intended breaks', () => {
  const today = new Set(interfaceOf(root, entries));
  const released = files(`test/released/${lastRelease}/interface.txt`)[0]!.text.trimEnd().split('\n');
  const kinds = new Set(released.map((name) => name.split(' ')[0]));
  expect([...kinds]).toEqual(['client', 'command', 'element', 'metric', 'setting']);
  const gone = released.filter((name) => !today.has(name));
  expect(compareWithIntended('names', gone)).toEqual({ unintended: [], outdated: [] });
});
