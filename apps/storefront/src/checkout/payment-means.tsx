import type { Client, Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useSecondScript } from '../scripts/scripts.js';

/**
 * How buyers can pay. German law wants this before the order begins (§ 312j BGB). It asks when it comes into view, so the crowd at an
 * opening sends no request for it.
 */
export function PaymentMeans({ sale, client }: { sale: Sale; client: Client }): JSX.Element {
  const line = useRef<HTMLParagraphElement>(null);
  const [isSeen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => entries.some((one) => one.isIntersecting) && setSeen(true));
    observer.observe(line.current!);
    return () => observer.disconnect();
  }, []);
  const second = useSecondScript();
  return (
    <p ref={line} class="payment-means" style={{ minHeight: '1.5em' }}>
      {isSeen && second && <second.ProviderNames sale={sale} client={client} />}
    </p>
  );
}
