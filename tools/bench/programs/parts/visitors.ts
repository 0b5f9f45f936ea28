import type { GroupCommand } from '../../src/drop/generator.js';
import { VisitorGroup } from '../../src/drop/visitor-group.js';
import { PageData } from '../../src/opening/page.js';

/** One process of the load generator. It replies to each command, and ends with its parent. */
let group: VisitorGroup;

async function run(command: GroupCommand): Promise<object> {
  if (command.name === 'outcomes') return group.outcomes();
  if (command.name === 'prepare')
    group = new VisitorGroup(command.plan, await PageData.read(command.plan.gatewayUrl, command.plan.saleId));
  if (command.name === 'play') void group.play(command.group, command.groups, command.startsAtMs);
  return group.report();
}

process.on('message', (command: GroupCommand) => void run(command).then((reply) => process.send!(reply)));
process.on('disconnect', () => process.exit());
