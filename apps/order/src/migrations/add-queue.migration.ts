import type { Migration } from '@floodgate/platform';

const tables = `
  -- A sale has a queue from its first entry, which can be days before the sale is copied here. Every change to the queue locks this row.
  CREATE TABLE queue (
    sale_id text COLLATE "C" PRIMARY KEY,
    -- Rises with every change, so that the dispatcher can skip queues in which nothing has happened.
    version bigint NOT NULL DEFAULT 0,
    -- joining: newcomers enter the draw. drawing: its list is closed. ranked: every place has a rank. over: nothing is allocated any more.
    phase text NOT NULL DEFAULT 'joining' CHECK (phase IN ('joining', 'drawing', 'ranked', 'over')),
    created_at timestamptz NOT NULL DEFAULT clock_ms(),
    draw_lead_ms int NOT NULL,
    -- Follows the sale's opening until the list is closed.
    draw_at_ms bigint NOT NULL,
    -- The announced round of the public beacon: JSON null if the draw uses none, SQL null until that is known.
    beacon_round jsonb,
    digest text,
    joined int NOT NULL DEFAULT 0,
    last_rank int NOT NULL DEFAULT 0,
    -- Redis gives no more units to direct buyers, and Postgres has every reservation from before.
    is_enforced boolean NOT NULL DEFAULT false,
    has_direct_orders boolean NOT NULL DEFAULT false,
    -- The version of the sale whose prices were last compared with the entries' accepted totals.
    priced_version int NOT NULL DEFAULT 0,
    -- When the winners so far will all have had time to reach the payment provider.
    checkouts_until_ms bigint NOT NULL DEFAULT 0,
    -- The number of the last entry that was considered for the closing email, and when.
    closed_up_to bigint NOT NULL DEFAULT 0,
    closed_at timestamptz,
    -- How many places have the token 'silent', and which of them have been called.
    silent int NOT NULL DEFAULT 0,
    calls jsonb,
    -- Whether any place has ever belonged to an entry token.
    has_tokens boolean NOT NULL DEFAULT false
  );
  CREATE INDEX queue_running ON queue (sale_id) WHERE phase <> 'over';

  -- The pace that the last rehearsal measured.
  CREATE TABLE call_pace (is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only), per_second int NOT NULL);

  ALTER TABLE line_place ADD COLUMN rank int,
    -- The number that clients with an entry token compute from the draw. Several people can have the same one.
    ADD COLUMN drawn_number int,
    -- Set while the unused rank belongs to an entry token. 'silent': the request is unknown. 'entered': the person also has an entry.
    ADD COLUMN token text;
  CREATE INDEX line_place_silent ON line_place (sale_id, coalesce(number, drawn_number), rank) WHERE token = 'silent';
  ALTER TABLE last_place ADD COLUMN rank int NOT NULL DEFAULT 0;

  -- Orders the versions of entries and the rounds of the dispatcher, for the verifier.
  CREATE SEQUENCE queue_clock;

  -- A wish is an entry of the queue. Those of earlier releases have no pseudonym until the queue adopts them.
  ALTER TABLE wish ADD COLUMN pseudonym text COLLATE "C", ADD COLUMN rank int,
    ADD COLUMN allow_partial boolean NOT NULL DEFAULT false,
    -- The wishes routes promise the price at the time of the request.
    ADD COLUMN keeps_price boolean NOT NULL DEFAULT true,
    ADD COLUMN skip_reason text,
    -- The total that the buyer was last asked to accept.
    ADD COLUMN asked_total bigint,
    -- The queue_clock at which this version of the entry began.
    ADD COLUMN since bigint;
  DROP INDEX wish_of_person, wish_by_item, wish_by_place, wish_by_item_and_place;
  CREATE UNIQUE INDEX wish_of_place ON wish (pseudonym, sale_id) WHERE rid IS NULL AND pseudonym IS NOT NULL;
  CREATE UNIQUE INDEX wish_by_rank ON wish (sale_id, rank) WHERE rid IS NULL AND rank IS NOT NULL;
  CREATE INDEX wish_with_old_price ON wish (sale_id, number) WHERE rid IS NULL AND (keeps_price OR skip_reason = 'price-changed');

  -- Units that the dispatcher has allocated, until their order exists.
  CREATE TABLE queue_grant (
    sale_id text COLLATE "C" NOT NULL,
    rid text COLLATE "C" NOT NULL,
    account_id text COLLATE "C" NOT NULL,
    ip_hash text NOT NULL,
    items jsonb NOT NULL,
    max_total bigint,
    -- Both null for a direct reservation without a place.
    pseudonym text COLLATE "C",
    rank int,
    -- The number of the entry, and the times of the offer and prices that its order gets. Null for a direct reservation.
    wish bigint,
    offered_at_ms bigint,
    priced_at_ms bigint,
    -- Added to the payment window of an entry's order.
    extra_window_ms int NOT NULL DEFAULT 0,
    -- The buyer tried to leave, so the entry does not return to the queue if the grant fails.
    has_left boolean NOT NULL DEFAULT false,
    sent_at_ms bigint NOT NULL,
    PRIMARY KEY (sale_id, rid)
  );

  -- A person's latest order from the queue, until they see it. If it expires first, the row stays, so that no second one is forgiven.
  CREATE TABLE unseen_order (
    sale_id text COLLATE "C" NOT NULL,
    pseudonym text COLLATE "C" NOT NULL,
    rid text COLLATE "C" NOT NULL UNIQUE,
    is_forgiven boolean NOT NULL DEFAULT false,
    PRIMARY KEY (sale_id, pseudonym)
  );

  -- The request of an entry-token client that has to wait for better ranks. It keeps the units from worse ranks until it is repeated.
  CREATE TABLE queue_attempt (
    sale_id text COLLATE "C" NOT NULL,
    rank int NOT NULL,
    items jsonb NOT NULL,
    until_ms bigint NOT NULL,
    PRIMARY KEY (sale_id, rank)
  );

  -- What the dispatcher decided, for the verifier. The first round is empty, and marks when the queue was enforced.
  CREATE TABLE queue_round (
    sale_id text COLLATE "C" NOT NULL,
    clock bigint NOT NULL DEFAULT nextval('queue_clock'),
    at_ms bigint NOT NULL,
    -- {itemId: units} before the grants, for the items that anyone wanted.
    free jsonb NOT NULL,
    -- {itemId: units} that the ledger had free, but the real inventory lacked.
    lacking jsonb NOT NULL DEFAULT '{}',
    -- The length of the ledger. A round locks all lanes, so it has seen exactly this much of the hash chain.
    ledger_entries bigint NOT NULL,
    -- [{rank, pseudonym, rid, items, isEntry}], in the order in which they were made.
    grants jsonb NOT NULL,
    -- From this rank on, units were set aside for entry-token clients, so a worse rank could get units that nobody ahead needed.
    deferred_from int,
    -- The rids of earlier grants that led to no order, or to a refused one.
    revoked jsonb NOT NULL DEFAULT '[]',
    PRIMARY KEY (sale_id, clock)
  )`;

/** Triggers maintain these tables, so they stay correct whoever changes an entry: a buyer, an erasure, or an earlier release. */
const derivedTables = `
  -- Finds the best entries that free units can satisfy. A need is 'itemId:quantity,…': a whole cart, or one item of a partial cart.
  CREATE TABLE queue_need (
    sale_id text COLLATE "C" NOT NULL,
    need text COLLATE "C" NOT NULL,
    rank int NOT NULL,
    wish bigint NOT NULL,
    PRIMARY KEY (sale_id, need, rank)
  );

  -- Waiting entries per item and block of 2,048 ranks, so a position is a short sum. Item '' counts all items, and block -1 all ranks.
  CREATE TABLE queue_demand (
    sale_id text COLLATE "C" NOT NULL,
    item_id text COLLATE "C" NOT NULL,
    block int NOT NULL,
    entries int NOT NULL,
    -- One bit per rank of the block, set while its entry is waiting. Null for block -1.
    ranks bit(2048),
    PRIMARY KEY (sale_id, item_id, block)
  ) WITH (fillfactor = 50);
  CREATE INDEX queue_demand_total ON queue_demand (sale_id) WHERE block = -1;

  -- Earlier versions of ranked entries, between two readings of queue_clock.
  CREATE TABLE wish_history (
    sale_id text COLLATE "C" NOT NULL,
    since bigint NOT NULL,
    until bigint NOT NULL,
    rank int NOT NULL,
    pseudonym text COLLATE "C" NOT NULL,
    items jsonb NOT NULL,
    allow_partial boolean NOT NULL,
    max_total bigint,
    skip_reason text,
    PRIMARY KEY (sale_id, since)
  )`;

/** An entry that has yet to accept a new price has no needs, so the dispatcher never reads it. */
const needsOf = (rows: string): string => `
  SELECT w.sale_id, n.need, w.rank, w.number FROM ${rows} w, LATERAL (
    SELECT string_agg((i ->> 'itemId') || ':' || (i ->> 'quantity'), ',' ORDER BY i ->> 'itemId' COLLATE "C") COLLATE "C" AS need
    FROM jsonb_array_elements(w.items) AS i GROUP BY CASE WHEN w.allow_partial THEN i ->> 'itemId' END) AS n
  WHERE w.rid IS NULL AND w.rank IS NOT NULL AND w.skip_reason IS DISTINCT FROM 'price-changed'`;

/** Adding and removing an entry both flip its bit. */
const countDemand = (rows: string, sign: '+' | '-'): string => `
  INSERT INTO queue_demand AS d SELECT w.sale_id, i.item_id, b.block, ${sign}count(*),
    bit_xor(set_bit(B'0'::bit(2048), w.rank % 2048, 1)) FILTER (WHERE b.block >= 0)
  FROM ${rows} w, LATERAL (SELECT '' UNION ALL SELECT jsonb_array_elements(w.items) ->> 'itemId') AS i (item_id),
    LATERAL (VALUES (-1), (w.rank / 2048)) AS b (block)
  WHERE w.rid IS NULL AND w.pseudonym IS NOT NULL AND b.block IS NOT NULL GROUP BY 1, 2, 3 ORDER BY 1, 2, 3
  ON CONFLICT (sale_id, item_id, block) DO UPDATE SET entries = d.entries + excluded.entries, ranks = d.ranks # excluded.ranks`;

const keepHistory = (condition: string): string => `
  INSERT INTO wish_history
  SELECT sale_id, since, nextval('queue_clock'), rank, pseudonym, items, allow_partial, max_total, skip_reason FROM before
  WHERE rank IS NOT NULL AND ${condition}`;

const triggers = `
  CREATE FUNCTION follow_wishes() RETURNS trigger LANGUAGE plpgsql
  SET search_path FROM CURRENT SET enable_seqscan = off SET enable_hashagg = off SET jit = off AS $$
  BEGIN
    IF TG_OP <> 'INSERT' THEN
      DELETE FROM queue_need WHERE ctid = ANY (ARRAY(
        SELECT (SELECT ctid FROM queue_need WHERE sale_id = gone.sale_id AND need = gone.need AND rank = gone.rank)
        FROM (${needsOf('before')}) AS gone));
      ${countDemand('before', '-')};
    END IF;
    IF TG_OP <> 'DELETE' THEN
      INSERT INTO queue_need ${needsOf('after')};
      ${countDemand('after', '+')};
    END IF;
    IF TG_OP = 'UPDATE' THEN
      ${keepHistory('since NOT IN (SELECT since FROM after WHERE since IS NOT NULL)')};
    ELSIF TG_OP = 'DELETE' THEN
      ${keepHistory('true')};
    END IF;
    RETURN NULL;
  END $$;
  CREATE TRIGGER wish_added AFTER INSERT ON wish REFERENCING NEW TABLE AS after EXECUTE FUNCTION follow_wishes();
  CREATE TRIGGER wish_changed AFTER UPDATE ON wish REFERENCING OLD TABLE AS before NEW TABLE AS after EXECUTE FUNCTION follow_wishes();
  CREATE TRIGGER wish_removed AFTER DELETE ON wish REFERENCING OLD TABLE AS before EXECUTE FUNCTION follow_wishes()`;

const upgrade = `
  -- Ranks up to this one keep the order of an earlier release's line and waitlist, so they need not be those of the draw.
  ALTER TABLE queue ADD COLUMN adopted_to_rank int NOT NULL DEFAULT 0;
  CREATE INDEX wish_to_adopt ON wish (sale_id) WHERE rid IS NULL AND pseudonym IS NULL;

  -- Has a row only if an earlier release has used this database.
  CREATE TABLE queue_upgrade (
    is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
    -- Whether Redis has been searched for waiting lines. Until then, no sale can get a queue.
    knows_lines boolean NOT NULL DEFAULT false,
    -- The sales whose line or waitlist has yet to become a queue.
    pending text[] NOT NULL
  );
  INSERT INTO queue_upgrade (pending) SELECT ARRAY(
    SELECT sale_id FROM sale WHERE state NOT IN ('ENDED', 'WITHDRAWN') AND (
      sale_id IN (SELECT sale_id FROM sale_draw) AND closes_at_ms > extract(epoch FROM now()) * 1000
      OR sale_id IN (SELECT sale_id FROM wish WHERE rid IS NULL) AND closes_at_ms > extract(epoch FROM now() - interval '1 day') * 1000))
  WHERE current_setting('floodgate.is_upgrade', true) = 'true'`;

/** One durable queue per sale: `line_place` says who has which rank, and `wish` what they want. */
export const addQueue: Migration = {
  name: 'AddQueue1798801000000',
  sql: [tables, derivedTables, triggers, upgrade],
};
