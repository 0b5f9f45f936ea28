import type { JSX } from 'preact';
import { StillLoading } from '../sale/outdated-banner.js';
import type { ActivityProps } from '../sale/sale-element.js';
import { useSalesScript } from '../scripts/scripts.js';

/** The sessions above a sale in a shop's own page. Only an element with an activity loads their script. */
export function EmbeddedActivity(props: ActivityProps): JSX.Element | null {
  const lists = useSalesScript();
  if (lists) return <lists.ElementSessions {...props} />;
  return props.saleId ? null : <StillLoading />;
}
