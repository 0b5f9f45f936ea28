import { laterScript } from './later-script.js';

/** A sale's page asks for it as soon as it shows the sale, so that nothing has to load at the buyer's turn. */
export const { load: loadSecondScript, use: useSecondScript } = laterScript(() => import('../pages/second-script.js'));

export const { use: useRaffleScript } = laterScript(() => import('../pages/raffle-script.js'));
