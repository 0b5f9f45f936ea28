import { logInStaff } from './make-sale.js';
import type { PlayOptions } from './play-options.js';
import type { Plan } from './plan/plan.js';
import type { SwitchValues } from './plan/scenario-file.js';
import { onStage, Stage } from './stage.js';

/** Sets switches through the operators' API while `act` runs, and restores them afterwards, also if the run was stopped. */
export async function withSwitches<T>(
  { run, signal }: PlayOptions,
  { values, plan }: { values: SwitchValues; plan: Plan },
  act: () => Promise<T>,
): Promise<T> {
  const set = (wanted: SwitchValues): Promise<SwitchValues> => {
    const stage = new Stage(run, plan);
    return onStage(stage, new AbortController().signal, () => setSwitches(stage, wanted));
  };
  if (signal.aborted || Object.keys(values).length === 0) return act();
  const before = await set(values);
  try {
    return await act();
  } finally {
    await set(before);
  }
}

/** @returns the earlier values */
async function setSwitches(stage: Stage, values: SwitchValues): Promise<SwitchValues> {
  const before: SwitchValues = {};
  const { operator } = await logInStaff(stage);
  for (const [name, value] of Object.entries(values)) {
    before[name] = (await operator.call('getSwitch', { path: { name } })).value;
    await operator.call('setSwitch', { path: { name }, body: { value } });
  }
  return before;
}
