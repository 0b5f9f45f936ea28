import { expect, it, jest } from '@jest/globals';
import { LastPlaceRecorder } from './last-place-recorder.js';

it('sends the last places after each change, and again if the message was not confirmed', async () => {
  const saleId = 'Sale000001';
  const known = new Map([[saleId, { saleId, atMs: 2, opensAtMs: 1 }]]);
  let lastPlaces: [string, number][] = [];
  const publish = jest.fn((_name: string, _body: { lastPlaces: unknown }) => Promise.resolve());
  const claims = { lastPlaces: () => Promise.resolve(lastPlaces) };
  const recorder = new LastPlaceRecorder({ known } as never, claims as never, { publish } as never);
  await recorder.run();
  lastPlaces = [['a', 3]];
  await recorder.run();
  await recorder.run();
  lastPlaces = [['a', 5]];
  publish.mockRejectedValueOnce(new Error('broker'));
  await expect(recorder.run()).rejects.toThrow('broker');
  await recorder.run();
  expect(publish.mock.calls.map(([, body]) => body.lastPlaces)).toEqual([[['a', 3]], [['a', 5]], [['a', 5]]]);
});
