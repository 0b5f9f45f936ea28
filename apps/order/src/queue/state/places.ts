import { queueEntriesMax } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { rankedUpTo, type Queue } from './queue-row.js';

/** The record of a person's latest rank in a queue. It is separate from their entry, so changing the entry never changes the rank. */
export interface Place {
  readonly pseudonym: string;
  /** The person joined before the draw, which assigns their rank. */
  readonly inDraw: boolean;
  /** Null until the draw. */
  rank: number | null;
  /** Set if the rank was given by arrival. Explanations and exports show it instead of the number from the draw. */
  arrivalNumber: number | null;
  /** The person joined under release 1.4 or earlier without saying what they want. That holds their rank, but no units. */
  awaitsEntry: boolean;
  hasEntry: boolean;
}

/** The pseudonyms under which a person may have a place, from `placePseudonymsOf`. A new place gets the last one. */
export type Person = readonly string[];

/**
 * The places of some people. Apart from the draw, only this class assigns ranks. Load and save them under the queue's lock, unless they
 * are all new: `addNewcomers` stores those.
 */
export class Places {
  private readonly changed = new Set<Place>();

  private constructor(
    private readonly queue: Queue,
    private readonly known: Map<string, Place>,
  ) {}

  static async load(from: Database | Transaction, queue: Queue, people: readonly Person[]): Promise<Places> {
    if (people.length === 0) return new Places(queue, new Map());
    // `OFFSET 0` and `sale_id || ''` make Postgres look each person up by pseudonym, instead of reading the whole sale. See
    // docs/understand/architecture.md#planner-hints.
    const places = await from.query<Place>({
      name: 'places-read',
      text: `SELECT p.pseudonym, p.in_draw AS "inDraw", p.rank, p.number AS "arrivalNumber", p.awaits_entry AS "awaitsEntry",
          EXISTS (SELECT FROM queue_entry WHERE pseudonym = p.pseudonym AND sale_id || '' = p.sale_id AND rid IS NULL OFFSET 0) AS "hasEntry"
        FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS pseudonym OFFSET 0) AS wanted,
          LATERAL (SELECT * FROM queue_place WHERE sale_id = wanted.sale_id AND pseudonym = wanted.pseudonym OFFSET 0) AS p`,
      values: [queue.saleId, texts(people.flat())],
    });
    return new Places(queue, new Map(places.map((place) => [place.pseudonym, place])));
  }

  find(person: Person): Place | undefined {
    return person.map((pseudonym) => this.known.get(pseudonym)).find((place) => place !== undefined);
  }

  /** The person's place, unless its rank was used for an order or given up. */
  findActive(person: Person): Place | undefined {
    const place = this.find(person);
    if (!place) return undefined;
    const awaitsDraw = place.inDraw && rankedUpTo(this.queue) === 0;
    return place.hasEntry || place.awaitsEntry || awaitsDraw ? place : undefined;
  }

  /** Returns the person's active place, or else a new one: in the draw while that is open, and at the back afterwards. */
  takeForEntry(person: Person): Place | 'full' {
    const place = this.findActive(person) ?? this.add(person);
    if (place === 'full') return place;
    if (place.awaitsEntry) this.changed.add(place);
    place.awaitsEntry = false;
    place.hasEntry = true;
    return place;
  }

  async save(tx: Transaction): Promise<void> {
    if (this.changed.size === 0) return;
    // The draw writes its ranks without the queue's lock, so a rank may have been added since the read.
    await tx.query({
      name: 'places-save',
      text: `INSERT INTO queue_place AS p (sale_id, pseudonym, in_draw, rank, number)
        SELECT $1, * FROM json_to_recordset($2) AS n (pseudonym text, "inDraw" boolean, rank int, "arrivalNumber" int)
        ON CONFLICT (sale_id, pseudonym) DO UPDATE
        SET rank = coalesce(excluded.rank, p.rank), number = excluded.number, awaits_entry = false`,
      values: [this.queue.saleId, JSON.stringify([...this.changed])],
    });
    this.changed.clear();
  }

  private add(person: Person): Place | 'full' {
    const { queue } = this;
    if (queue.lastRank >= queueEntriesMax) return 'full';
    const inDraw = queue.phase === 'joining';
    const place = this.find(person) ?? newPlace(person.at(-1)!, inDraw);
    queue.lastRank++;
    if (inDraw) queue.joined++;
    else place.rank = place.arrivalNumber = queue.lastRank;
    this.known.set(place.pseudonym, place);
    this.changed.add(place);
    return place;
  }
}

/** Which of these people hold a rank without an entry, or have a waiting entry if those count. */
export async function findWaiting(
  database: Database,
  saleId: string,
  pseudonyms: readonly string[],
  withEntries: boolean,
): Promise<string[]> {
  const rows = await database.query<{ pseudonym: string }>(
    `SELECT pseudonym FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS pseudonym OFFSET 0) AS n
       WHERE (SELECT awaits_entry FROM queue_place p WHERE p.sale_id = n.sale_id AND p.pseudonym = n.pseudonym)
         OR $3 AND (SELECT true FROM queue_entry w WHERE w.sale_id || '' = n.sale_id AND w.pseudonym = n.pseudonym AND w.rid IS NULL)`,
    [saleId, texts(pseudonyms), withEntries],
  );
  return rows.map(({ pseudonym }) => pseudonym);
}

/** The ranks of these places, by pseudonym. */
export async function readRanks(
  database: Database,
  saleId: string,
  pseudonyms: readonly string[],
): Promise<Map<string, number | null>> {
  if (pseudonyms.length === 0) return new Map();
  const rows = await database.query<{ pseudonym: string; rank: number | null }>(
    `SELECT pseudonym, (SELECT rank FROM queue_place p WHERE p.sale_id = n.sale_id AND p.pseudonym = n.pseudonym) AS rank
     FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS pseudonym OFFSET 0) AS n`,
    [saleId, texts(pseudonyms)],
  );
  return new Map(rows.map(({ pseudonym, rank }) => [pseudonym, rank]));
}

const newPlace = (pseudonym: string, inDraw: boolean): Place => ({
  pseudonym,
  inDraw,
  rank: null,
  arrivalNumber: null,
  awaitsEntry: false,
  hasEntry: false,
});
