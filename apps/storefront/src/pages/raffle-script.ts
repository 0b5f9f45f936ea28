// What only raffles need. The code that checks a draw is larger than all pages together, and loads at the press that asks for it.
export { MyRaffleEntries } from './my-raffle-entries.js';
export { RafflePanel } from '../sale/raffle/raffle-panel.js';
export { raffleSummary } from '../sale/raffle/raffle-summary.js';
