# What each table and view is for. `npm run docs` copies these lines into apps/*/schema.sql.
shared:
  migrations: The migrations that have run.
  outbox: Messages that were committed together with their data and are waiting to be published.
order:
  account_usage: Units that an account holds or has paid for, where a limit applies. An empty item_id is the whole sale.
  attempt_tally: The gateways' counts of purchase attempts and refusals, for a sale's result.
  buyer_withdrawal: Buyers' declarations that they withdraw from a purchase, and the resulting refunds.
  code: Encrypted voucher codes and their owners. New codes are inserted into merchant_code.
  code_claim: Paid orders with voucher items, and whether their codes have been issued.
  code_event: An append-only log of who replaced, returned or redeemed codes, and why.
  code_import_chunk: The result of each imported chunk of codes, so that a retry gets the same response.
  code_merchant: Short numbers for the merchants in merchant_code.
  code_pool: The set of voucher codes for one item of a sale, and what a refund does to them.
  dead_letter: Messages that failed permanently, for an operator to replay or discard.
  earlier_waitlist: What release 1.1 and earlier stored about waitlist entries, for their adoption and their exports.
  excluded_account: The people whom an exclusion lists.
  household_settlement: The orders of a household to refund once their buyers' exclusion is in force.
  exclusion: A merchant's exclusion of accounts or a domain from one sale, with its approval and undo.
  forgiven_order: Abandoned orders that no longer count toward a buyer's limit of unpaid reservations.
  idempotency_key: Stored responses to requests with an idempotency key.
  inbox: Ids of processed messages, so that a redelivery has no effect.
  inventory_change: Who changed the stock count of a SKU, and when.
  lane: The shards of a sale's stock. The epoch identifies each load into Redis.
  lane_item: Stock counters per lane and item. Their constraints prevent overselling, whatever Redis has promised.
  last_place: The last rank that won each item.
  ledger: Every movement of stock, one row per entry of ledger_row and ledger_batch.
  ledger_batch: Ledger entries that were written together, packed into one row.
  ledger_chain: The ledger's hash chain, one row per batch of sealed entries.
  ledger_row: Ledger entries that are stored individually.
  ledger_seal: The hash chain in ledger_chain, one row per entry.
  ledger_sealed: How far each lane's ledger has been sealed.
  letter_run: Bulk replays or discards of dead letters with the same cause.
  merchant_code: Voucher codes that are unique per merchant. Queries on code include these rows.
  move: What happens to an order's units after payment, such as shipping, returns and refunds.
  offer_item: The history of each item's title, options and picture, so that an order shows what was offered.
  offer_price: The history of prices. An item whose price never changed has no row.
  offer_seller: The history of each merchant's seller details.
  offer_terms: The history of each merchant's terms.
  offer_title: The history of each sale's title.
  old_move: Shipments and pickups that were recorded before the table move existed.
  order_country: The country of an order, for its tax.
  order_move: The rows of move and old_move in one format.
  orders: One row per reservation (rid), including rejected ones. The state is also the position of its saga.
  outside_money: Payments that shops collect themselves, as their servers report them.
  partner: Sales partners and their encrypted credentials.
  partner_nonce: Nonces of partners' signed requests, to prevent replays.
  partner_order: Maps a partner's order to our reservations and voucher codes.
  partner_task: Partner orders that a job still has to finish or report.
  partner_token: Encrypted access tokens for partners' APIs, shared by all instances.
  payment: Each attempt to pay for an order through a provider.
  payment_event: Providers' webhook events and their outcomes, so that each is applied once.
  heartbeat: When payments and winners' emails were last known to work.
  outage: Outages whose duration has yet to be added to the deadlines of unpaid orders.
  provider_caller: The running instances, which share the providers' rate limits.
  provider_check: The latest check of each payment provider, per set of credentials.
  purged_payment: Unpaid payments of purged sales, so that a late capture can still be refunded.
  queue: The phase and draw of a sale's queue. Every change to the queue locks this row.
  queue_demand: Waiting entries per item and block of ranks, so that a position is a short sum.
  queue_entry: Queue entries, each with a buyer's rank, requested items and maximum total.
  queue_entry_history: Earlier versions of ranked queue entries, for the verifier.
  queue_grant: Units that the dispatcher has allocated to a queue entry, until their order exists.
  queue_need: An index of what waiting entries need, to find the best ranks that free units can satisfy.
  queue_place: Each buyer's rank in a queue, by pseudonym. What they want is in queue_entry.
  queue_round: The dispatcher's decisions, for the verifier.
  queue_upgrade: Progress in adopting the queues of an earlier release. Empty in a new installation.
  raffle: The closing, draw and proof of a sale's raffle.
  raffle_block: Merkle paths for the blocks of a raffle's entry list.
  raffle_entry: Each entrant's choice, drawn position and, for a winner, reservation.
  raffle_item: The number of raffle entries per item.
  reacquisition: Late payments for which a job tries to reserve the units again.
  refund: Full and partial refunds of a payment, with their retries.
  replaced_payment: Payments that a newer attempt has replaced, until the provider has closed them.
  reported_refund: Refunds that shops have reported. One that overtakes its payment waits here until the payment is reported.
  sale: This service's copy of each approved sale.
  sale_archive: Sales that have left Redis, with the result of their last reconciliation.
  sale_draw: The inputs from which a queue's random order was computed.
  long_task: The progress of exports and purge checks that have outlasted their request.
  sale_export: Audit exports of a sale, with their certificates.
  sale_export_page: The pages of an audit export, all from one snapshot.
  sale_item: The items of a sale, with their prices, quotas and limits.
  sale_purge: Purged sales and the last hash of their ledger, so that an id is never reused.
  sale_total: Cached totals for the list of sales.
  settlement: Comparisons of a provider's records for one day with ours.
  dispute: The payments that buyers have disputed, with the state last read from the provider.
  dispute_poll: When any instance last listed each provider's disputes.
  settlement_difference: The payments on which a settlement found a difference, which is open until `settled_at` is set.
  settlement_entry: The provider's records, staged during a settlement.
  shop_order: Maps a shop's own order number to its order, or records that it was released before it had one.
  stock_change: Requested changes to a sale's stock, recorded before Redis is asked.
  stock_count: A merchant's last count of a SKU. Current stock follows from it and the sales' counters.
  stock_total: The summed counters of a SKU's past sales, and later corrections, so that those sales are not read again.
  stripe_session: The Stripe Checkout Session of each payment.
  support_day: How many orders each support agent has changed in a day, for the daily limit.
  test_payment: Payments made by `floodgate doctor pay`, which have no order.
  payment_reminder: Wins whose buyer hasn't been reminded of the deadline yet.
  unemailed_win: Orders whose winner hasn't been emailed yet, so an email outage stops their clock.
  unseen_order: A buyer's latest order from the queue, until they have seen it.
  warehouse_block: Requests to an external warehouse for blocks of units, and its responses.
promotion:
  abuse: Recent forged attempts per account, for automatic blocks.
  activity: Groups of sales under one name.
  api_key: Hashed API keys and their rights. Revoked keys stay for the audit log.
  audience_code: Access codes for restricted sales.
  audience_guest: Hashes of the accounts that joined or were removed from a restricted sale after its approval.
  audience_member: Hashes of the accounts that the merchant listed for a restricted sale.
  audit_log: The append-only hash chain of staff actions.
  audit_text: The audit log's free texts, stored separately so that they can be erased.
  block_list: Accounts that may not buy. A lifted block stays, so that gateways learn of the change.
  blocked_picture: Hashes of pictures that an operator has removed, to prevent another upload.
  doctor_report: The latest result of `floodgate doctor`, in one row.
  ended_login: Logins that were revoked before their tokens expire.
  erased_subject: Orders, payments and dead letters of erased people, about which no more audit texts are stored.
  picture: Uploaded pictures, named by their hash.
  picture_size: The resized files that are served for a picture.
  pseudonym: The accounts behind the audit log's pseudonyms. Deleting a row makes its entries anonymous.
  public_merchant_id: The random IDs that buyers see in place of merchant IDs that are email addresses.
  refusal_report: Ids of the gateways' refusal reports, so that each is counted once.
  sale: Sales as merchants edit them, with their items and approval. Other services keep copies.
  sale_defaults: The settings with which a merchant's new sales start.
  sale_product: The index in which merchants search the products of their own sales.
  sale_words: The search index of sales.
  self_publisher: Merchants who may publish without a second person's approval.
  shop: Each merchant's public shop profile.
  staff_login: Staff sessions, stored as hashes.
  staff_member: Staff email addresses and their roles.
  switch: Feature flags that an operator has set. All others have their defaults.
  terms_text: Every version of the merchants' legal texts, by SHA-256.
fulfilment:
  event: Each merchant's numbered event feed, for polling and webhooks.
  merchant: Short numbers for merchants, and the number of their latest event.
  new_event: Events waiting for a number, which they get after their commit so that no reader misses one.
  opt_in_cursor: The position of a webhook in a feed of wins, losses or reminders.
  opt_in_event: The numbered events about wins, losses and reminders, which shops get only on request.
  opt_in_failure: Wins, losses and reminders that an endpoint has rejected, with their retries.
  opt_in_feed: Each merchant's feeds of wins, losses and reminders, and the number of their latest event.
  order_export: Requested order exports, with their filters and progress.
  order_export_piece: The encrypted chunks of an export file.
  parcel: The parcels of an order, with their tracking numbers.
  recipient: An order's encrypted contact details and shipping address, with hashes for searching.
  sale_news: The state of each sale, and what its merchant's event feed has reported so far.
  sale_recipient: Which recipient details each sale asks for.
  shipment_doubt: Orders whose shipping state a job has to reconcile with the order service.
  sold_order: A searchable copy of every order that was ever paid.
  sold_sale: The merchant of each sale, and when its orders are next compared with the order service.
  webhook: Merchants' webhook endpoints, and their positions in the event feed.
  webhook_failure: Events that an endpoint has rejected, with their retries.
notification:
  bulk_mail_count: Bulk emails per minute, for their sending limit.
  buyer_contact: Each buyer's email address, language and time zone. A shop's customer has one row per merchant.
  sale_merchant: The merchant of each sale, which decides the contacts that its emails go to.
  buyer_message: Messages about orders, one per reservation and kind, so that a repeated event sends nothing.
  channel: The team's channels for alerts and summaries.
  digest: Which summaries of a sale have been sent to the team.
  digest_sale: This service's copy of each sale, for summaries and emails.
  login_code: Hashed login codes and links, and the queue of their emails.
  mail_outage: Current outages of mail servers, and when to probe them again.
  mail_stall: Temporary SMTP failures since the last accepted email, which become an outage if they last.
  list_pace: The last time slot that each list of bulk emails has used.
  mail_rate: The sending rate per mail server, shared by all instances.
  queue_mail: The latest email to each queue entry without an order.
  waitlist_mail: The email to each buyer in a queue whose item has sold out.
  raffle_mail: The latest email to each raffle entrant who has not won.
  reminder: Buyers who want an email before a sale opens.
  team_message: Alerts and summaries for a channel, with their delivery state.
  test_mail: Recent test emails from staff, for their rate limit.
  watchdog: When monitoring last sent its heartbeat alert, in one row.
