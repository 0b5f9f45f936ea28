import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

type Row = readonly [name: string, guard: string, find: string, replace: string, test: string];

const folder = 'libs/client/src/raffle';
const mutantsOf = (file: string, spec: string, rows: readonly Row[]): Mutant[] =>
  rows.map(([name, guard, find, replace, test]) => ({
    ...{ name, guard, find, replace, file: `${folder}/${file}.ts` },
    test: { path: `${folder}/${spec}.spec.ts`, name: test },
  }));

const dishonest = 'dishonest-platform';
const buyer = "fails a buyer's check";
const draw = 'fails the check of the draw';
const tampered = 'names the step that fails';

/** The check of a raffle, in page, console and command line. */
// prettier-ignore
export const raffleCheckMutants: readonly Mutant[] = [
  ...mutantsOf('check', dishonest, [
    ['raffle-check-shares-line', "a line belongs to the buyer's account", 'pseudonym === (await pseudonymOf(hash, raffle.saleId, salt, account))', 'true', buyer],
    ['raffle-check-forgets-line', 'the line is the one that the browser saw', '((await notedPseudonym(client, raffle.saleId)) ?? pseudonym)', 'pseudonym', 'the worse of two lines'],
    ['raffle-check-trusts-own-path', "the buyer's line is in the list", 'await isListed(check, line, place)', 'true', buyer],
    ['raffle-check-takes-two-rounds', 'entry and raffle name the same round', 'entry.round?.round === plannedRound(check.raffle)?.round', 'true', buyer],
    ['raffle-check-takes-late-entry', "the round is later than the buyer's entry", '[entry.enteredAt]', '[]', buyer],
    ['raffle-check-takes-unstamped-item', "the stamp covers the buyer's item", 'units !== undefined', 'true', buyer],
    ['raffle-check-takes-low-number', 'the number fits the winners', '(entry.number ?? 0) > lowerWinners', 'true', buyer],
    ['raffle-check-takes-higher-winner', 'no higher ticket wins while the buyer waits', "!isReached || hasWon || state === 'OUT'", 'true', buyer],
    ['raffle-check-trusts-win', 'a win is among the winners', ' && winners.includes(own)', '', buyer],
    ['raffle-check-proves-block', 'an entry that was taken out has no proven loss', ' && !isReached && ', ' && ', buyer],
    ['raffle-check-needs-no-winners', 'a loss needs as many winners as units', 'lowerWinners >= winnersOwed(check, itemId, units)', 'true', buyer],
    ['raffle-check-keeps-old-state', 'a win during the check is no fault', "await check.load<RaffleEntry>('/entry', { anonymous: false })", 'entry', 'wins during the check'],
  ]),
  ...mutantsOf('check-draw', dishonest, [
    ['raffle-check-trusts-root', 'the published list has the stamped root', '(await tree.root()) === check.raffle.root', 'true', draw],
    ['raffle-check-trusts-digest', 'the published list has the stamped digest', "(await check.hash(lines.join(''))) === check.raffle.digest", 'true', draw],
    ['raffle-check-skips-numbers', 'only entries that are out are passed over', "check.require(passedOver <= out, 'passed-over');", '', draw],
    ['raffle-check-keeps-units', 'units that nobody got are missing in a proof', 'passedOver + unserved', 'passedOver', draw],
    ['raffle-check-trusts-cache', 'an old count does not make a draw wrong', "passedOver > out && check.raffle.state !== 'OVER'", 'false', 'a cache still has'],
  ]),
  ...mutantsOf('steps/beacon', dishonest, [
    ['raffle-check-takes-moved-closing', "the closing is that of the sale's terms", 'Date.parse(time) !== closingMs', 'false', 'cannot move the closing'],
    ['raffle-check-takes-chosen-round', 'the round follows from the terms', 'if (!chain) return;', 'return;', buyer],
    ['raffle-check-takes-negative-delay', 'the round is not before the closing', ' && roundDelaySeconds >= 0', '', buyer],
    ['raffle-check-takes-any-round', 'the draw uses the round that was named', ' && beacon.round === round.round', '', buyer],
    ['raffle-check-takes-capitals', 'another spelling of a chain does not escape the checks', 'is32Bytes(beacon.chain)', 'true', buyer],
    ['raffle-check-trusts-randomness', 'the randomness follows from the signature', 'await isHashOf(check.hash, beacon.randomness, beacon.signature)', 'true', buyer],
    ['raffle-check-trusts-signature', 'the beacon has signed the round', 'check.require(isValid(),', 'check.require(true,', buyer],
    ['raffle-check-trusts-round-time', "the round's time comes from the checker's chain", 'return chain ? (', 'return false ? (', buyer],
  ]),
  ...mutantsOf('steps/tickets', dishonest, [
    ['raffle-check-takes-other-seed', 'the tickets use the promised seed', 'await isHashOf(check.hash, seedHash, seed)', 'true', buyer],
    ['raffle-check-trusts-winners', 'each winner is in the list, for this item', 'await isListed(check, line, winner)', 'true', buyer],
    ['raffle-check-counts-winner-twice', 'each winner counts once', "ticket > (tickets.at(-1) ?? '')", 'true', buyer],
    ['raffle-check-reads-one-page', 'all pages of the winners count', 'answer.winners.length > 0 ? answer.pages : page', 'page', 'several pages'],
    ['raffle-check-ignores-stamped-units', 'the stamped units are owed', 'stampedUnits, shown, 1', 'shown, 1', buyer],
    ['raffle-check-ignores-shown-units', 'the units that buyers see are owed', 'stampedUnits, shown, 1', 'stampedUnits, 1', buyer],
    ['raffle-check-takes-no-units', 'no units prove no loss', 'stampedUnits, shown, 1', 'stampedUnits, shown', buyer],
  ]),
  ...mutantsOf('steps/witness', dishonest, [
    ['raffle-check-takes-other-stamp', 'the stamp is about this list', "found.is !== 'invalid'", 'true', buyer],
    ['raffle-check-takes-own-witness', 'the witness has a root of the checker', "found.is !== 'trusted'", 'false', buyer],
    ['raffle-check-takes-late-stamp', 'the stamp is earlier than the round', 'found.latestAtMs <=', 'found.atMs <=', buyer],
    ['raffle-check-takes-item-twice', 'an item has one count of units', 'units.size === closing.units.length', 'true', buyer],
    ['raffle-check-takes-line-break', 'a stamped text has one reading', 'check.require(hasOnlyWords,', 'check.require(true,', buyer],
  ]),
  ...mutantsOf('commitments', dishonest, [
    ['raffle-check-forgets-root', 'the root is the one that the browser saw', 'root ?? null', 'null', 'two stamped lists'],
    ['raffle-check-forgets-entry-round', 'the round is the one that the entry has named', 'pseudonym], roundOf(saleId, round)]', 'pseudonym]]', 'than the entry has named'],
    ['raffle-check-notes-early-round', 'the round may change until the opening', '{ ...raffle, round: null }', 'raffle', 'before the opening'],
  ]),
  ...mutantsOf('time-stamp/time-stamp', 'time-stamp/time-stamp', [
    ['stamp-of-any-type', 'a signed message of another type is no stamp', 'id === ids.stampContent', 'true', 'refuses a stamp'],
    ['stamp-with-weak-hash', 'a stamp has a strong hash', 'strongHashes.includes(algorithmId)', 'true', 'refuses a stamp'],
    ['stamp-without-signature', "a stamp has its authority's signature", '!found.signatureVerified || ', '', 'refuses a stamp'],
    ['stamp-of-web-server', "the signer's certificate is for time stamps", 'purposesOf(signer)?.join() !== ids.timeStamping', 'false', 'does not know an authority'],
    ['stamp-below-web-authority', 'no certificate in between excludes time stamps', 'purposesOf(one)?.includes(ids.timeStamping) ?? true', 'true', 'does not know an authority'],
    ['stamp-below-forged-root', "an issuer's name is not enough", ' || !(await certificate.verify(issuer))', '', 'does not know an authority'],
    ['stamp-expires', 'certificates count at the time of the stamp', 'checkDate: info.genTime,', '', 'has expired since'],
  ]),

  // Raffles that an earlier release has approved.
  ...mutantsOf('steps/inspection', 'check', [
    ['raffle-check-trusts-new-values', 'the check notices a digest, round or seed that has changed', 'keepsCommitments(this.client, this.raffle)', 'true', 'notices that the browser saw another'],
    ['raffle-check-takes-other-sale', "another sale's id does not hide what the browser has noted", 'this.raffle.saleId === saleId', 'true', tampered],
  ]),
  ...mutantsOf('steps/digest-draw', 'check', [
    ['raffle-check-takes-known-round', 'the round is later than the closing', "closedAt ?? '', ", '', tampered],
    ['raffle-check-ignores-closing', 'the round is later than the end of the entries', '[entriesCloseAt, ', '[', tampered],
    ['raffle-check-ignores-entry-time', "the round is later than the buyer's entry", '[entry.enteredAt]', '[]', tampered],
    ['raffle-check-trusts-list', 'the list has its digest', ".join(''))) === digest", ".join(''))) !== ''", tampered],
    ['raffle-check-trusts-choice', 'the list has the item that the buyer chose', 'itemOf(entry.pseudonym) === entry.itemId', 'itemOf(entry.pseudonym)', tampered],
    ['raffle-check-takes-other-line', "the check notices another person's entry", 'itemOf(noted) === undefined', 'true', "another person's entry"],
    ['raffle-check-trusts-number', 'the check computes the number itself', 'number === entry.number', 'true', tampered],
  ]),
  ...mutantsOf('steps/beacon', 'check', [
    ['raffle-check-ignores-terms', "the round is later than the end of the entries in the sale's terms", 'options.entriesCloseAt, ', '', 'dated back'],
    ['raffle-check-forgets-closing', 'the round is later than the end of the entries that the browser saw', ', notedClosing(client, raffle.saleId)', '', 'dated back'],
  ]),
  ...mutantsOf('steps/list', 'check', [
    ['raffle-check-takes-duplicates', 'the list has each entry once', 'pseudonym > last', 'true', tampered],
  ]),
];
