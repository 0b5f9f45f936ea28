// The build writes this call into index.html, which saves each visitor a request. So this file must do nothing else.
import { startStorefront } from './pages/start.js';

void startStorefront();
