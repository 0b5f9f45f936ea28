import type { StoryView } from '@floodgate/contracts';
import { table } from '../output/table.js';

/** What happened to a person, one event a line. */
export const storyLines = ({ accountId, events = [] }: Partial<StoryView>): string[] => [
  `buyer ${accountId}`,
  ...table(
    [
      { head: 'time', cell: (event) => event.at },
      { head: 'order', cell: (event) => event.orderId ?? event.saleId },
      { head: 'what happened', cell: (event) => event.text, widthMax: 300 },
    ],
    events,
  ),
];
