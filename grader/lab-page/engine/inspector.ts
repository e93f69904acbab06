/** The script that prints values as Node.js does. It is large, so it loads only for code that uses `console`. */
export { format } from 'node-inspect-extracted';
