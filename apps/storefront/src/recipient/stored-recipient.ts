import type { OrderRecipient } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';

const cards = new Set<(stored: OrderRecipient) => void>();

/** The recipient that the platform has stored for an order. If the page shows the order twice, a save in one card reaches the other. */
export function useStoredRecipient(
  orderId: string,
): [stored: OrderRecipient | null, onLoaded: (stored: OrderRecipient | null) => void] {
  const [stored, setStored] = useState<OrderRecipient | null>(null);
  useEffect(() => {
    const follow = (next: OrderRecipient): void => void (next.orderId === orderId && setStored(next));
    cards.add(follow);
    return () => void cards.delete(follow);
  }, [orderId]);
  return [stored, setStored];
}

export function announceSaved(saved: OrderRecipient): void {
  for (const follow of cards) follow(saved);
}
