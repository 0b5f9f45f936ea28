// Tests need --experimental-vm-modules. `npx jest` and IDEs start Jest without it, so this module starts the same command again.
import inspector from 'node:inspector';
import vm from 'node:vm';

// Loading modules makes many objects. With more space for new ones, the garbage collector runs less often.
const flags = ['--experimental-vm-modules', '--disable-warning=ExperimentalWarning', '--max-semi-space-size=32'];

if (!vm.SourceTextModule) {
  if (inspector.url()) {
    console.error('Jest starts again with the flags that the tests need: attach the debugger again');
    inspector.close(); // Frees the port for the new process.
  }
  const env = { ...process.env, NODE_OPTIONS: [...flags, process.env['NODE_OPTIONS'] ?? ''].join(' ') };
  // `execve` keeps the process ID, so signals reach Jest.
  process.execve?.(process.execPath, [process.execPath, ...process.execArgv, ...process.argv.slice(1)], env);
}
