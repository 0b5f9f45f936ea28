import { useFirstViewPart } from '@floodgate/pages';

/** The parts of a page that show shipping. Null until they are loaded, which only sales with terms of shipping need. */
export const useShipping = (terms: object | undefined) => useFirstViewPart(!!terms, () => import('./shipping.js'));
