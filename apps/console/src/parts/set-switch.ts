import type { SwitchName } from '@floodgate/contracts';
import type { Action } from './action.js';

/** Changes a switch that this page knows by name. */
export const setSwitch = (run: Action['run'], name: SwitchName, value: boolean | number) =>
  run('setSwitch', { path: { name }, body: { value } });
