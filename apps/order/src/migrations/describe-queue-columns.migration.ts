import type { Migration } from '@floodgate/platform';

const descriptions: Record<string, Record<string, string>> = {
  call_pace: {
    is_only: 'Always true, which limits the table to one row.',
    per_second: 'How many entry-token clients are called per second.',
  },
  last_place: {
    sale_id: 'The sale.',
    item_id: 'An item that has been won at least once.',
  },
  line_place: {
    sale_id: 'The sale.',
    pseudonym: 'Identifies the person within the sale, without revealing their account.',
    in_draw: 'The person joined before the draw.',
    token:
      'Set while an entry token holds the unused rank. silent: the request is unknown. entered: the person also has an entry.',
    is_erased: "True once the person's data has been erased.",
  },
  queue: {
    sale_id: 'The sale, which may not have been copied to this service yet.',
    version: 'Rises with every change, so that the dispatcher can skip queues in which nothing has happened.',
    phase:
      'joining: newcomers enter the draw. drawing: its list is closed. ranked: everyone has a rank. over: nothing more is allocated.',
    created_at: 'When the first buyer joined.',
    draw_lead_ms: 'How long before the opening the draw takes place.',
    draw_at_ms: 'When the list for the draw closes. Until then, it moves with the opening.',
    beacon_round:
      'The announced round of the public beacon: JSON null if the draw uses none, SQL null until that is known.',
    digest: 'The hash of the closed list, published before the beacon round.',
    joined: 'How many people are in the draw.',
    is_enforced: 'Redis sends direct buyers through the queue, and Postgres has every reservation from before that.',
    has_direct_orders: 'The queue has granted units to a direct reservation.',
    priced_version: 'The version of the sale that the waiting entries were last checked against.',
    checkouts_until_ms: 'When all winners so far will have had time to reach the payment provider.',
    closed_up_to: 'The last entry that was considered for the closing email.',
    closed_at: 'When the latest closing emails were requested. Null until the queue ends.',
    silent: 'How many places have the token silent.',
    calls:
      "How far the line numbers of entry-token clients have been called, and what is left of an operator's rate limit.",
    has_tokens: 'An entry token has held a rank in this queue at some point.',
    adopted_to_rank: 'Ranks up to this one keep the order that release 1.1 or earlier gave them, not that of the draw.',
    waitlisted_up_to: 'The last entry that was considered for the waitlist email.',
    exclusions_marked_to: 'The last entry that has been compared with changed exclusions, or null once all have.',
    is_readmitting: 'An exclusion is being undone. Nothing is allocated until all of its entries are back.',
  },
  queue_attempt: {
    sale_id: 'The sale.',
    rank: "The rank that the client's entry token holds.",
    items: 'The requested items, as [{itemId, quantity}].',
    until_ms: "Until when the units are kept for the client's retry.",
  },
  queue_demand: {
    sale_id: 'The sale.',
    item_id: 'The wanted item. An empty string counts all items.',
    block: 'The rank divided by 2048, or -1 for the total.',
    entries: 'How many entries are waiting.',
  },
  queue_grant: {
    sale_id: 'The sale.',
    rid: 'The ID that the reservation and its order will have.',
    account_id: 'The buyer.',
    ip_hash: "A keyed hash of the buyer's IP address, for limits per address.",
    items: 'The granted items, as [{itemId, quantity}].',
    max_total: 'The most that the buyer has agreed to pay, in minor units.',
    pseudonym: "The buyer's place in line_place. Null for a direct buyer without one.",
    rank: 'The rank that won. Null for a direct buyer without one.',
    wish: 'The ID of the winning entry (wish.number). Null for a direct reservation.',
    offered_at_ms: 'The order gets the titles and terms that applied at this time. Null for a direct reservation.',
    priced_at_ms: 'The order gets the prices that applied at this time. Null for a direct reservation.',
    extra_window_ms: "Added to the payment window of an entry's order.",
    has_left: 'The buyer tried to leave, so the entry does not return to the queue if the grant fails.',
    sent_at_ms: 'When the grant was last sent to seckill, which starts its lease. 0 makes it due again at once.',
  },
  queue_need: {
    sale_id: 'The sale.',
    need: 'Items that together would satisfy the entry, as itemId:quantity separated by commas.',
  },
  queue_round: {
    sale_id: 'The sale.',
    clock: 'Orders the round among the versions of entries. From the sequence queue_clock.',
    at_ms: 'When the round was decided.',
    free: 'The free units of each wanted item before the grants, as {itemId: units}.',
    lacking: 'Units that the ledger had free but the real inventory lacked, as {itemId: units}.',
    ledger_entries: 'The length of the ledger. A round locks all lanes, so it has seen exactly this much.',
    grants: 'The grants in the order in which they were made, as [{rank, pseudonym, rid, items, isEntry}].',
    deferred_from: 'From this rank on, units were set aside for a later round.',
    revoked: 'The rids of earlier grants that led to no order, or to a refused one.',
  },
  queue_upgrade: {
    is_only: 'Always true, which limits the table to one row.',
    knows_lines:
      'Redis has been searched for the queues of release 1.1 and earlier. Until then, no sale can get a queue.',
    pending: 'The sales whose earlier queue has yet to be adopted.',
  },
  sale_draw: {
    sale_id: 'The sale.',
    joined: 'How many people were in the draw.',
    digest: 'The hash of their sorted pseudonyms.',
    beacon: 'The beacon round that decided the draw. Null if it ran without one, and cannot be proven.',
  },
  wish: {
    sale_id: 'The sale.',
    account_id: 'The buyer.',
    ip_hash: "A keyed hash of the buyer's IP address, for limits per address.",
    items: 'The requested items, as [{itemId, quantity}].',
    item_id: 'The first of the items. Release 1.1 and earlier looked entries up by it.',
    made_at: 'When the buyer last changed the request.',
    rid: 'The reservation that the entry has won. Null while it is waiting.',
    got_kept_units: 'Release 1.1 or earlier served it from units that were kept for the waitlist.',
    in_sequence: 'Release 1.1 or earlier stored it strictly in order of arrival, so that order can be verified.',
    person: "The key that all spellings of the buyer's address share.",
    max_total: 'The most that the buyer has agreed to pay, in minor units.',
    newest_when_served: "If release 1.1 or earlier served it: the ID of the sale's newest entry at that moment.",
    pseudonym: "The buyer's place in line_place. Null until an entry from release 1.1 or earlier is adopted.",
    allow_partial: 'The buyer accepts whichever of the items are available.',
    keeps_price: 'The entry pays the price at made_at, as the deprecated waitlist API promises.',
    skip_reason: 'Why the entry is being passed over, such as price-changed or excluded.',
    asked_total: 'The total that release 1.2 last asked the buyer to accept. Superseded by told.',
    since: 'The value of queue_clock when this version of the entry began.',
    joined_at: 'When the buyer joined. Unlike made_at, it stays when the request changes.',
    essential_item_ids: 'With allow_partial, the items that the buyer cannot do without.',
    told: "The keys of the sale's edits that the buyer has been emailed about.",
    mail_domain: "The domain of the email address in the buyer's token, if the account ID has none. For exclusions.",
    network: 'A keyed hash of the network that the entry first came from, for grouping entrants.',
  },
  wish_history: {
    sale_id: 'The sale.',
    since: 'The value of queue_clock when this version began.',
    until: 'The value of queue_clock when it was replaced or deleted.',
    rank: 'The rank of the entry.',
    pseudonym: "The buyer's place in line_place.",
    items: 'wish.items in this version.',
    allow_partial: 'wish.allow_partial in this version.',
    max_total: 'wish.max_total in this version.',
    skip_reason: 'wish.skip_reason in this version.',
    essential_item_ids: 'wish.essential_item_ids in this version.',
  },
};

/** Describes the remaining columns of the queue's tables, for `schema.sql` and for anyone who inspects the database. */
export const describeQueueColumns: Migration = {
  name: 'DescribeQueueColumns1799060004000',
  sql: Object.entries(descriptions)
    .flatMap(([table, columns]) =>
      Object.entries(columns).map(([column, text]) => `COMMENT ON COLUMN ${table}.${column} IS $text$${text}$text$`),
    )
    .join(';\n'),
};
