import { accepted } from './accepted-comparison.js';
import { arrivals } from './arrivals-comparison.js';
import { bodies } from './bodies-comparison.js';
import { checkout } from './checkout-comparison.js';
import type { Comparison } from './comparison.js';
import { crowd } from './crowd-comparison.js';
import { database } from './database-comparison.js';
import { drop } from './drop-comparison.js';
import { entry } from './entry-comparison.js';
import { leftovers } from './leftovers-comparison.js';
import { openSale } from './open-sale-comparison.js';
import { overload } from './overload-comparison.js';
import { shopAccepted, shopRefused } from './own-shop-comparisons.js';
import { purchase } from './purchase-comparison.js';
import { refused } from './refused-comparison.js';
import { scaleOut } from './scale-out-comparison.js';
import { status } from './status-comparison.js';
import { storage } from './storage-comparison.js';
import { waiting } from './waiting-comparison.js';

/** Every comparison of the bench, in the order in which they are measured and reported. */
export const comparisons: readonly Comparison[] = [
  purchase,
  checkout,
  accepted,
  refused,
  shopAccepted,
  shopRefused,
  bodies,
  database,
  status,
  storage,
  overload,
  entry,
  openSale,
  leftovers,
  scaleOut,
  crowd,
  arrivals,
  waiting,
  drop,
];
