// Keeps a table equal to the platform's paid orders, by events alone (docs/build/own-shop.md). Usage: node fake-shop.ts GATEWAY TOKEN FILE
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as pause } from 'node:timers/promises';

type Order = { id: string; revision?: number };
type EventPage = { items: { type: string; data: Order | null }[]; after: number };

const [gateway = '', token = '', file = ''] = process.argv.slice(2);
const database = new DatabaseSync(file);
database.exec(
  'CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, document TEXT); CREATE TABLE IF NOT EXISTS place (after INTEGER)',
);

/** Null: 404. */
async function get<T>(path: string): Promise<T | null> {
  const response = await fetch(gateway + path, { headers: { authorization: `Bearer ${token}` } });
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return (await response.json()) as T;
}

/** Stores orders and the place in the events together, so that this program can die at any moment. */
function store(orders: Order[], after: number): void {
  database.exec('BEGIN');
  const put = database.prepare('INSERT OR REPLACE INTO orders VALUES (?, ?)');
  // Polled events arrive in order, so their revisions aren't needed.
  for (const { revision: _revision, ...order } of orders) put.run(order.id, JSON.stringify(order));
  database.exec(`DELETE FROM place; INSERT INTO place VALUES (${after}); COMMIT`);
}

async function begin(): Promise<void> {
  const { after } = (await get<EventPage>('/v1/admin/events'))!;
  const orders: Order[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: { items: Order[]; nextCursor: string | null } = (await get(`/v1/admin/orders?limit=100${cursor}`))!;
    orders.push(...page.items);
    cursor = page.nextCursor && `&cursor=${page.nextCursor}`;
  }
  store(orders, after);
}

for (;;) {
  try {
    const place = database.prepare('SELECT after FROM place').get();
    const page = place && (await get<EventPage>(`/v1/admin/events?limit=100&after=${Number(place['after'])}`));
    if (!page) await begin();
    else if (page.items.length === 0) await pause(200);
    else
      store(
        page.items.flatMap(({ type, data }) => (type.startsWith('order.') && data ? [data] : [])),
        page.after,
      );
  } catch {
    await pause(200); // The gateway is away.
  }
}
