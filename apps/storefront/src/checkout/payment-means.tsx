import type { Client, Sale } from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

/**
 * How buyers can pay. German law wants this before the order begins (§ 312j BGB). It loads when it comes into view, so the crowd at an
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
  const names = useLater(isSeen, () => import('./provider-names.js'));
  return (
    <p ref={line} class="payment-means" style={{ minHeight: '1.5em' }}>
      {names && <names.ProviderNames sale={sale} client={client} />}
    </p>
  );
}
