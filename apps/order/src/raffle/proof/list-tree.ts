import { createHash } from 'node:crypto';
import {
  merkleLeaf,
  MerkleTree,
  raffleLine,
  rafflePageSize,
  type ListedRaffleEntry,
  type View,
} from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { chunks } from '../../common/chunks.js';

/** A power of two. A path costs as many rows and twice as many hashes, and a million entries have 8 MB of blocks. It must never change. */
const blockSize = 64;
const blocksAtOnce = 2_000;
/** A statement over a million entries takes longer than the usual limit. */
export const wholeListMs = 300_000;

export interface ClosedList {
  entries: number;
  /** See `raffleDigest`. */
  digest: string;
  /** The first pseudonym on each page. */
  pageStarts: string[];
  blocks: { start: string; root: Buffer }[];
}

/** Reads the whole list page by page, so that other requests are served in between. Call it under the raffle's lock. */
export async function readList(tx: Transaction, saleId: string): Promise<ClosedList> {
  const digest = createHash('sha256');
  const list: Omit<ClosedList, 'digest'> = { entries: 0, pageStarts: [], blocks: [] };
  const open: ListedRaffleEntry[] = [];
  const closeBlock = (): void =>
    void list.blocks.push({ start: open[0]!.pseudonym, root: treeOf(open.splice(0)).root });
  await tx.query(
    'DECLARE raffle_list NO SCROLL CURSOR FOR SELECT pseudonym, item_id AS "itemId" FROM raffle_entry WHERE sale_id = $1 ORDER BY pseudonym',
    [saleId],
  );
  for (;;) {
    const page = await tx.queryLong<ListedRaffleEntry>(`FETCH ${rafflePageSize} FROM raffle_list`, [], wholeListMs);
    if (page.length === 0) break;
    list.entries += page.length;
    list.pageStarts.push(page[0]!.pseudonym);
    digest.update(page.map(raffleLine).join(''));
    for (const entry of page) if (open.push(entry) === blockSize) closeBlock();
  }
  if (open.length > 0) closeBlock();
  await tx.query('CLOSE raffle_list');
  return { ...list, digest: digest.digest('hex') };
}

/** Stores the upper part of the list's tree, and returns its root. */
export async function storeTree(tx: Transaction, saleId: string, { blocks }: ClosedList): Promise<string> {
  const tree = new MerkleTree(blocks.map(({ root }) => root));
  for (const some of chunks([...blocks.entries()], blocksAtOnce))
    await tx.query(
      `INSERT INTO raffle_block (sale_id, start, number, path)
       SELECT $1, n.start, $2::int + n.at - 1, decode(n.path, 'hex')
       FROM unnest($3::text[], $4::text[]) WITH ORDINALITY AS n (start, path, at)`,
      [
        saleId,
        some[0]![0],
        texts(some.map(([, { start }]) => start)),
        texts(some.map(([number]) => Buffer.concat(tree.path(number)).toString('hex'))),
      ],
    );
  return tree.root.toString('hex');
}

/** The lines of these entries with their paths, in the same order. Empty if the raffle has no tree. */
export async function linesOf(
  database: Database,
  saleId: string,
  pseudonyms: readonly string[],
): Promise<View.Schema<'RaffleLine'>[]> {
  // The sale's id comes from the subquery: with a constant, Postgres may read all entries of a new sale.
  const rows = await database.page<{ pseudonym: string; number: number; path: string; block: ListedRaffleEntry[] }>(
    `SELECT w.pseudonym, b.number, encode(b.path, 'hex') AS path,
       (SELECT json_agg(e ORDER BY e.pseudonym) FROM (SELECT pseudonym, item_id AS "itemId" FROM raffle_entry
          WHERE sale_id = w.sale_id AND pseudonym >= b.start ORDER BY pseudonym LIMIT ${blockSize}) AS e) AS block
     FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[]) WITH ORDINALITY AS n (pseudonym, at) OFFSET 0) AS w,
       LATERAL (SELECT * FROM raffle_block WHERE sale_id = w.sale_id AND start <= w.pseudonym ORDER BY start DESC LIMIT 1) AS b
     ORDER BY w.at`,
    [saleId, texts(pseudonyms)],
  );
  return rows.map(({ pseudonym, number, path, block }) => {
    const at = block.findIndex((entry) => entry.pseudonym === pseudonym);
    const inBlock = treeOf(block).path(at);
    const hashes = [...inBlock.map((hash) => hash.toString('hex')), ...(path.match(/.{64}/g) ?? [])];
    return { pseudonym, itemId: block[at]!.itemId, index: number * blockSize + at, path: hashes };
  });
}

const treeOf = (entries: readonly ListedRaffleEntry[]): MerkleTree =>
  new MerkleTree(entries.map((entry) => merkleLeaf(raffleLine(entry))));
