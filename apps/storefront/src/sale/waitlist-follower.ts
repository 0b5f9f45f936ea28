import { getWish, makeWish, removeWish, type Client, type Money, type Refusal, type Wish } from '@floodgate/client';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

/** Units come back when somebody's time to pay is over, which takes minutes. */
const lookMs = 20_000;

/** The buyer's waitlist entry for units that come back. */
export interface WaitlistState {
  /** Null if the buyer has none, or if it got its units. */
  waiting: Wish | null;
  /** The waitlist entry has disappeared while this page followed it. */
  wasRemoved: boolean;
  /** The item that the buyer is wishing for at the moment. */
  busyWith: string | null;
  refusal: { itemId: string; why: Refusal } | null;
  /** @param maxTotal by default what the page shows now */
  wish: (itemId: string, maxTotal?: Money) => void;
  remove: () => void;
}

interface Props {
  client: Client;
  saleId: string;
  isLoggedIn: boolean;
  /** Called with the reservation that the waitlist entry got. */
  onServed: (reservationId: string) => void;
  onChange: (waitlistState: WaitlistState | null) => void;
}

/** Shows nothing. It is a component, so that only sales with a waitlist load its code. */
export function WaitlistFollower(props: Props): null {
  const waitlistState = useWaitlist(props);
  const { waiting, wasRemoved, busyWith, refusal } = waitlistState;
  useLayoutEffect(() => props.onChange(waitlistState), [props.client, waiting, wasRemoved, busyWith, refusal]);
  useLayoutEffect(() => () => props.onChange(null), []);
  return null;
}

/** Follows the buyer's waitlist entry while the page is shown. */
function useWaitlist({ client, saleId, isLoggedIn, onServed }: Props): WaitlistState {
  const [found, setFound] = useState<Wish | null>(null);
  const [wasRemoved, setWasRemoved] = useState(false);
  const [busyWith, setBusyWith] = useState<string | null>(null);
  const [refusal, setRefusal] = useState<WaitlistState['refusal']>(null);
  const waiting = found?.state === 'WAITING' ? found : null;

  const look = async (): Promise<void> => {
    if (document.visibilityState === 'hidden') return;
    const response = await getWish(client, saleId);
    if (!response.ok) return;
    setFound(response.value);
    if (waiting && !response.value) setWasRemoved(true);
    if (waiting && response.value?.reservationId) onServed(response.value.reservationId);
  };
  useEffect(() => {
    setFound(null);
    setWasRemoved(false);
    if (isLoggedIn) void look();
  }, [saleId, isLoggedIn]);
  useEffect(() => {
    if (!waiting) return;
    const timer = setInterval(() => void look(), lookMs * (1 + Math.random() / 2));
    const shown = (): void => void look();
    document.addEventListener('visibilitychange', shown);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', shown);
    };
  }, [waiting !== null]);

  const joinWaitlist = async (itemId: string, maxTotal?: Money): Promise<void> => {
    setBusyWith(itemId);
    setRefusal(null);
    setWasRemoved(false);
    const response = await makeWish(client, saleId, [{ itemId, quantity: 1 }], { maxTotal });
    setBusyWith(null);
    if (response.ok) setFound(response.value);
    else setRefusal({ itemId, why: response });
  };
  const remove = async (): Promise<void> => {
    const response = await removeWish(client, saleId);
    if (response.ok) setFound(null);
  };
  return {
    waiting,
    wasRemoved,
    busyWith,
    refusal,
    wish: (itemId, maxTotal) => void (busyWith === null && joinWaitlist(itemId, maxTotal)),
    remove: () => void remove(),
  };
}
