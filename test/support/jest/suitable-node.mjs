// Tests need Node 24 with --experimental-vm-modules. `npx jest` and IDEs start Jest without the flag, and often with
// another Node. Then this module starts the same command again. It must load on Node 20.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import inspector from 'node:inspector';
import path from 'node:path';
import vm from 'node:vm';
import { platformNodeMin, supportsTools } from '../../../tools/bootstrap-rules.mjs';

// Loading modules makes many objects. With more space for new ones, the garbage collector runs less often.
const flags = ['--experimental-vm-modules', '--disable-warning=ExperimentalWarning', '--max-semi-space-size=32'];
const isNewEnough = supportsTools(process.versions.node, platformNodeMin);

if (!isNewEnough || !vm.SourceTextModule) startAgain(isNewEnough ? process.execPath : pinnedNode());

function pinnedNode() {
  const file = path.resolve(
    import.meta.dirname,
    `../../../node_modules/node-${process.platform}-${process.arch}/bin/node`,
  );
  if (existsSync(file)) return file;
  throw new Error(`the tests need Node ${platformNodeMin} or newer, and this is Node ${process.versions.node}`);
}

function startAgain(node) {
  const args = [...process.execArgv, ...process.argv.slice(1)];
  const env = {
    ...process.env,
    PATH: [path.dirname(node), process.env.PATH].join(path.delimiter),
    NODE_OPTIONS: [...flags, process.env.NODE_OPTIONS ?? ''].join(' '),
  };
  if (inspector.url()) {
    console.error('Jest starts again with the flags that the tests need: attach the debugger again');
    inspector.close(); // Frees the port for the new process.
  }
  // `execve` keeps the process id, so signals reach Jest. Node 20 does not have it.
  process.execve?.(node, [node, ...args], env);
  process.exit(spawnSync(node, args, { stdio: 'inherit', env }).status ?? 1);
}
