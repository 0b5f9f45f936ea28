import type { JSX } from 'preact';

/** Lines on a field of 24 × 24. */
const icons: Record<string, string> = {
  start: 'M4 11.5 12 4.5l8 7M6.5 9.8V19h11V9.8M10 19v-5h4v5',
  live: 'M3 12.5h4l2.5-7.5 5 14 2.5-6.5h4',
  sales: 'M4.5 4.5h7l8 8-7 7-8-8zM8.6 8.6h.01',
  orders: 'm4.5 8 7.5-4 7.5 4v8L12 20l-7.5-4zM4.5 8l7.5 4 7.5-4M12 12v8',
  shop: 'M4 10l1.5-5.5h13L20 10zM5.5 10v9.5h13V10M10 19.5v-5h4v5',
  mails: 'M4 6h16v12H4zM4 7l8 6 8-6',
  counter: 'M4 8.5V4.5h4M16 4.5h4v4M20 15.5v4h-4M8 19.5H4v-4M7 12h10',
  support: 'M4.5 5.5h15v10.5h-8L7.5 19.5V16h-3zM9 10.7h6',
  pipeline: 'M3.5 4.5h6v6h-6zM14.5 13.5h6v6h-6zM9.5 7.5h8v6M6.5 10.5v6h8',
  records: 'M6 3.5h8.5L18.5 7.5v13H6zM14 3.5v4.5h4.5M9.3 14l2 2 3.7-4',
  settings: 'M4 7.5h8.5M17.5 7.5H20M4 16.5h2.5M11.5 16.5H20M15 5v5M9 14v5',
  keys: 'M8 11.5a4 4 0 1 1 0 8 4 4 0 0 1 0-8M11 12.5l8-8M16 7.5l3 3',
  connections: 'M9 3.5v4M15 3.5v4M6.5 7.5h11V11a5.5 5.5 0 0 1-11 0zM12 16.5v4',
  ok: 'M12 3a9 9 0 1 1 0 18 9 9 0 0 1 0-18M8 12.3l2.8 2.8L16 9.5',
  recovering: 'M20 12a8 8 0 1 1-2.7-6M18 2.5v4h-4',
  unknown: 'M12 3a9 9 0 1 1 0 18 9 9 0 0 1 0-18M9.5 9.7a2.5 2.5 0 1 1 2.5 2.5v1.3M12 16.7h.01',
  degraded: 'M12 3.5 21.5 20h-19zM12 10v4M12 17h.01',
  down: 'M8.3 3h7.4L21 8.3v7.4L15.7 21H8.3L3 15.7V8.3zM9 9l6 6M15 9l-6 6',
  search: 'M10.5 4.5a6 6 0 1 1 0 12 6 6 0 0 1 0-12M15 15l4.5 4.5',
  more: 'M5.5 12h.01M12 12h.01M18.5 12h.01',
  person: 'M12 4.5a3.7 3.7 0 1 1 0 7.4 3.7 3.7 0 0 1 0-7.4M5 19.5c.600-3.7 3.4-5.5 7-5.5s6.4 1.8 7 5.5',
};

/** A small drawing beside a word. An unknown name is a dot. */
export function Icon({ name }: { name: string }): JSX.Element {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={icons[name] ?? 'M12 12h.01'} />
    </svg>
  );
}
