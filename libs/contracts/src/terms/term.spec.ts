import { expect, it } from '@jest/globals';
import { afterApproval, itemTerm, saleTerm } from './term.js';
import { notCopied, publicTerms } from './term-forms.js';
import { choice } from './term-kinds.js';

const kind = choice(['paper', 'box'], 'paper');
const change = afterApproval('now', 'now', 'now');
const copies = { copy: 'new', rehearsal: () => 'paper' as const, sessions: 'any', raffles: 'any' } as const;

it('a term compiles only with all of its rules, and with values of its own kind', () => {
  // @ts-expect-error: no place for buyers
  saleTerm(kind, change, copies);
  // @ts-expect-error: no rule for most states
  itemTerm(kind, { DRAFT: 'draft' }, copies);
  // @ts-expect-error: no rule for rehearsals
  itemTerm(kind, change, { copy: 'same', sessions: 'any', raffles: 'any' });
  // @ts-expect-error: no rule for raffles
  itemTerm(kind, change, { copy: 'same', sessions: 'any', rehearsal: copies.rehearsal });
  // @ts-expect-error: no such value
  itemTerm(kind, change, { ...copies, sessions: { only: 'bag' } });
  expect(saleTerm(kind, change, copies, 'page')).toMatchObject({ change, copy: 'new', buyers: 'page' });
});

it('a copy loses only the terms that are declared as new', () => {
  const terms = { gone: itemTerm(kind, change, copies), kept: itemTerm(kind, change, { ...copies, copy: 'same' }) };
  expect(notCopied(terms)).toStrictEqual({ gone: undefined });
});

it('buyers see the terms of a place, but no hidden ones and no defaults', () => {
  const sale = { opensAtMs: 0, description: 'Text', returns: 'list', recipient: 'none', afterDecline: 'retry' };
  expect(publicTerms(sale, 'list')).toEqual({ opensAt: '1970-01-01T00:00:00.000Z', returns: 'list' });
  expect(publicTerms(sale, 'page')).toEqual({ description: 'Text' });
});
