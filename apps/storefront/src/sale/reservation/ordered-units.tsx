import type { JSX } from 'preact';
import { useCardTexts } from './order-card-texts.js';

/** The quantity and title of an order's line. It is crossed out if all its units are refunded. */
export function OrderedUnits({
  title,
  quantity,
  refunded,
}: {
  title: string;
  quantity: number;
  refunded: number;
}): JSX.Element {
  const t = useCardTexts();
  const Text = refunded < quantity ? 'span' : 's';
  return (
    <span dir="auto">
      <Text>
        {quantity} × {title}
      </Text>
      {refunded > 0 && (
        <>
          {' '}
          <small>({t.refunded(refunded)})</small>
        </>
      )}
    </span>
  );
}
