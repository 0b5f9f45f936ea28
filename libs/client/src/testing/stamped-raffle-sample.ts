import { drawKey, entrantPseudonym, entrantSalt, merkleLeaf, MerkleTree } from '@floodgate/contracts';
import {
  raffleDigest,
  raffleLine,
  raffleStatement,
  raffleTicket,
  seedHash,
  winnersPageSize,
} from '@floodgate/contracts';
import type { Raffle, RaffleEntry, Schemas } from '../types.js';
import { fakeAuthority, makeStamp, type StampOptions } from './fake-authority.js';
import { randomnessOf } from './raffle-sample.js';

type Line = Schemas['RaffleLine'];

/** Rounds of drand's chain quicknet, as they were published on 23 August 2023. */
const chain = '52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971';
const signatures = {
  42: '95a9f9f5b231b7714de1553105d8ffdf3dcda24cfdb1e689319bccf79a9c8ce430a91b811fbfaf763900bc998b5d686a',
  1000: 'b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39',
  1001: 'b33bf3667cbd5a82de3a24b4e0e9fe5513cc1a0e840368c6e31f5fcfa79bea03f73896b25883abf2853d10337fb8fa41',
};
export const recordedRound = (round: keyof typeof signatures): NonNullable<Raffle['beacon']> => ({
  chain,
  round,
  signature: signatures[round],
  randomness: randomnessOf(signatures[round]),
});

/** Round 1000 follows ten minutes after the closing. */
export const sampleTimes = {
  entered: '2023-08-23T12:00:00.000Z',
  closing: '2023-08-23T15:49:24.000Z',
  stamp: '2023-08-23T15:49:26.000Z',
  round: '2023-08-23T15:59:24.000Z',
};

const authority = await fakeAuthority();
/** The root of the authority that stamps the samples, in PEM. */
export const sampleRoot = authority.root.pem;

export interface Entrant {
  account: string;
  entry: RaffleEntry;
  line: Line;
}

/** All that a platform answers about raffle S1. A test changes it to play a dishonest one. */
export interface StampedRaffle extends Entrant {
  raffle: Raffle;
  proof: Schemas['RaffleProof'];
  list: [pseudonym: string, itemId: string][];
  winners: Line[];
  /** The entrants for the buyer's item, lowest ticket first. */
  ranked: Entrant[];
  /** The entrants for the item `other`, who have all won. */
  others: Entrant[];
}

export interface SampleOptions {
  /** For the buyer's item. */
  entries?: number;
  units?: number;
  /** The buyer's, among the entries for the item. */
  place?: number;
  itemId?: string;
  /** The round that decides. Null: the draw goes ahead without it. */
  beacon?: Raffle['beacon'];
  /** Takes the place of the list's digest. */
  digest?: string;
}

const seed = '5e'.repeat(32);
const pageSize = 10;

/** An honest raffle that is over, drawn with the functions that the platform uses. */
export async function stampedRaffle(options: SampleOptions = {}): Promise<StampedRaffle> {
  const { entries = 20, units = 3, place = 7, itemId = 'I1', beacon = recordedRound(1000) } = options;
  const round = { chain: beacon?.chain ?? chain, round: beacon?.round ?? 1000, at: sampleTimes.round };
  const listed = Array.from({ length: entries + 3 }, (_, at) => {
    const account = `Buyer.${at}+shoes@gmail.com`;
    const salt = entrantSalt(seed, String(at));
    return { account, salt, pseudonym: entrantPseudonym('S1', salt, account), itemId: at < entries ? itemId : 'other' };
  }).sort((one, other) => (one.pseudonym < other.pseudonym ? -1 : 1));
  const tree = new MerkleTree(listed.map((one) => merkleLeaf(raffleLine(one))));
  const digest = options.digest ?? raffleDigest(listed);
  const key = drawKey(seed, { digest, beacon });
  const all = listed
    .map((one, index) => ({ ...one, index, ticket: raffleTicket(key, one.pseudonym) }))
    .sort((one, other) => (one.ticket < other.ticket ? -1 : 1))
    .map(({ account, salt, pseudonym, itemId, index }, at): Entrant => {
      const entry = { saleId: 'S1', itemId, pseudonym, salt, round, enteredAt: sampleTimes.entered, number: at + 1 };
      return {
        account,
        entry: { ...entry, state: 'LOST', ahead: null, outReason: null, reservationId: null, receipt: 'signed' },
        line: { pseudonym, itemId, index, path: tree.path(index).map((hash) => hash.toString('hex')) },
      };
    });
  const ranked = all.filter(({ entry }) => entry.itemId === itemId);
  const winners = ranked.slice(0, units);
  for (const { entry } of winners) entry.state = 'WON';
  const items = [
    { itemId, units, entries, unpaid: 0, paid: winners.length, lastNumber: winners.at(-1)?.entry.number ?? null },
    { itemId: 'other', units: 3, entries: 3, unpaid: 0, paid: 3, lastNumber: listed.length },
  ];
  const made: StampedRaffle = {
    ...ranked[place - 1]!,
    ranked,
    others: all.filter(({ entry }) => entry.itemId !== itemId),
    winners: winners.map(({ line }) => line),
    list: listed.map(({ pseudonym, itemId }) => [pseudonym, itemId]),
    raffle: {
      saleId: 'S1',
      format: 2,
      state: 'OVER',
      entriesCloseAt: sampleTimes.closing,
      roundDelaySeconds: 600,
      closedAt: sampleTimes.closing,
      entries: listed.length,
      pages: Math.ceil(listed.length / pageSize),
      items,
      digest,
      root: tree.root.toString('hex'),
      seedHash: seedHash(seed),
      seed,
      drawnAt: sampleTimes.round,
      round: structuredClone(round),
      beacon,
    },
    proof: {
      saleId: 'S1',
      closing: { timeToPaySeconds: 43_200, units: items.map(({ itemId, units }) => ({ itemId, units })) },
      stamp: null,
      steering: { blocked: 0, erased: 0, withdrawn: 0, cancelled: 0, shortTime: 0 },
    },
  };
  await stampAgain(made);
  return made;
}

/** Has the raffle stamped as it is now. */
export async function stampAgain({ raffle, proof }: StampedRaffle, options: Partial<StampOptions> = {}): Promise<void> {
  const statement = raffleStatement({
    ...raffle,
    entriesCloseAtMs: Date.parse(raffle.entriesCloseAt),
    delaySeconds: raffle.roundDelaySeconds!,
    round: raffle.round!,
    digest: raffle.digest!,
    root: raffle.root!,
    closing: proof.closing!,
  });
  const stamping = { chain: authority.chain, at: sampleTimes.stamp, ...options };
  proof.stamp = { token: Buffer.from(await makeStamp(statement, stamping)).toString('base64'), at: sampleTimes.stamp };
}

/** @param part the path after `/raffle` */
export function sampleResponse(made: StampedRaffle, part: string): object | undefined {
  const page = Number(part.split('/').at(-1));
  const pageOf = <T>(rows: T[], size: number): T[] => rows.slice((page - 1) * size, page * size);
  if (part.startsWith('/list/')) return { page, pages: made.raffle.pages, entries: pageOf(made.list, pageSize) };
  if (part.startsWith('/items/')) {
    const winners = part.startsWith('/items/other/') ? made.others.map(({ line }) => line) : made.winners;
    const pages = Math.max(1, Math.ceil(winners.length / winnersPageSize));
    return { page, pages, winners: pageOf(winners, winnersPageSize) };
  }
  return { '': made.raffle, '/entry': made.entry, '/entry/path': made.line, '/proof': made.proof }[part];
}
