import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';

/** A warning about alerts helps only those who can add a channel. */
export const shownChecks = <Row extends { check: string }>(me: Me, rows: readonly Row[]): Row[] =>
  rows.filter(({ check }) => check !== 'alerts' || may(me, 'saveChannel'));
