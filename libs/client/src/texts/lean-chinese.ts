import { chineseReservationTexts } from '../order/reservation-texts.js';
import { chineseReservationTitles } from '../order/reservation-titles.js';
import { chinese } from './chinese.js';
import type { TextTable } from './text-table.js';

const withReservation = { ...chinese, reservation: { ...chineseReservationTexts, titles: chineseReservationTitles } };

/** For `addTexts`: everything that a lean page needs in Chinese. */
export const chineseTexts: TextTable = withReservation;
