import { expect, it } from '@jest/globals';
import { updateOf, type Alert } from './alertmanager.js';
import { Runbooks } from './runbooks.js';

it("an alert links to Alertmanager, but not to a container's id", () => {
  const alert: Alert = {
    fingerprint: 'a',
    status: 'firing',
    startsAt: '2030-01-01T00:00:00Z',
    labels: {},
    annotations: {},
  };
  const urls = ['https://alerts.example', 'http://3f9c2ab81d07:9093'];
  expect(urls.map((url) => updateOf(alert, url, new Runbooks(null)).link)).toEqual([urls[0], null]);
});
