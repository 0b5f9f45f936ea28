import css from '@floodgate/pages/login-sheet.css?inline';
import { addStyles } from './styles.js';

addStyles(css);

export { LoginLinkSheet, LoginSheet } from '@floodgate/pages';
