/** Debian's Firefox and WebKit for tests. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { execa, execaSync } from 'execa';
import { vi } from 'vitest';
import { launch } from '../../.ci/tools/puppeteer.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';

/** A step can take this long on a busy machine, in milliseconds. */
export const STEP_MS = 240_000;

/** The only tab of a browser with a new profile. */
export interface BrowserTab {
  /** The browser's version. */
  readonly version: string;
  goto(url: string): Promise<unknown>;
  /** Runs a function in the page. It travels as text, and its input and output as JSON. */
  evaluate<Output, Input>(
    code: (input: Input) => Output | Promise<Output>,
    input: Input,
  ): Promise<Output>;
  close(): Promise<unknown>;
}

export interface OtherBrowser {
  readonly name: string;
  /** The programs that it needs, each with its package in Debian. */
  readonly packages: Readonly<Record<string, string>>;
  open(): Promise<BrowserTab>;
}

export const OTHER_BROWSERS: readonly OtherBrowser[] = [
  { name: 'Firefox', packages: { 'firefox-esr': 'firefox-esr' }, open: openFirefox },
  {
    name: 'WebKit',
    packages: { WebKitWebDriver: 'webkit2gtk-driver', Xvfb: 'xvfb' },
    open: openWebKit,
  },
];

/** Installs the missing packages of a browser. If it cannot, prints a warning so that nobody assumes the tests passed. */
export async function provideBrowser({ name, packages }: OtherBrowser): Promise<boolean> {
  const missing = (): string[] =>
    Object.entries(packages).flatMap(([program, deb]) => (pathOf(program) === '' ? [deb] : []));
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  const apt = execa({ env, stdin: 'ignore', reject: false, timeout: 600_000 });
  const options = ['-q', '-y', '-o', 'DPkg::Lock::Timeout=300'];
  const install = () => apt`apt-get ${options} install --no-install-recommends ${missing()}`;
  if (missing().length > 0 && process.getuid?.() === 0 && (await install()).failed) {
    await apt`apt-get ${options} update`;
    await install();
  }
  if (missing().length === 0) return true;
  const advice = `On Debian, run as root: apt-get install ${missing().join(' ')}`;
  // Vitest can hide the console of a file without tests.
  process.stderr.write(`\nNOT CHECKED: THE PAGES IN ${name.toUpperCase()}. ${advice}\n\n`);
  return false;
}

/** The path of a program, or an empty text. */
function pathOf(program: string): string {
  return execaSync('which', [program], { reject: false }).stdout ?? '';
}

function callOf(code: unknown, input: unknown): string {
  return `(${code})(${JSON.stringify(input)})`;
}

/** The browsers write caches into the home folder, and must not use a proxy. */
function environment(): Record<string, string> {
  return { PATH: process.env['PATH'] ?? '', HOME: temporaryFolder() };
}

async function openFirefox(): Promise<BrowserTab> {
  const browser = await launch({
    browser: 'firefox',
    executablePath: pathOf('firefox-esr'),
    env: environment(),
    timeout: STEP_MS,
    protocolTimeout: STEP_MS,
    defaultViewport: { width: 1366, height: 768 },
    extraPrefsFirefox: {
      // Firefox cannot reach its own services, and the site's address needs no name.
      'network.dns.disabled': true,
      'network.captive-portal-service.enabled': false,
      'network.connectivity-service.enabled': false,
      'network.trr.mode': 5,
      // Each site has its own process, as in a user's Firefox.
      'fission.webContentIsolationStrategy': 1,
    },
  });
  const page = await browser.newPage();
  return {
    version: await browser.version(),
    goto: (url) => page.goto(url, { timeout: STEP_MS }),
    evaluate: (code, input) => page.evaluate(callOf(code, input)) as never,
    close: () => browser.close(),
  };
}

/** WebKit's own driver needs only five commands of https://w3c.github.io/webdriver/. */
async function openWebKit(): Promise<BrowserTab> {
  const screen = ['-displayfd', '1', '-screen', '0', '1400x900x24', '-nolisten', 'tcp'];
  const display = execa('Xvfb', screen, { reject: false });
  const [number] = await once(display.stdout, 'data', { signal: AbortSignal.timeout(STEP_MS) });
  const port = await freePort();
  const env = {
    ...environment(),
    DISPLAY: `:${Number(number)}`,
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    NO_AT_BRIDGE: '1',
  };
  const options = { env, extendEnv: false, reject: false, stdio: 'ignore' } as const;
  const driver = execa('WebKitWebDriver', [`--port=${port}`], options);
  /** The browser ends with its display. */
  const stop = () => Promise.all([driver, display].map((child) => child.kill() && child));
  async function ask(method: string, path: string, body?: object) {
    const request = { method, body: body === undefined ? null : JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, request);
    const { value } = JSON.parse(await response.text());
    if (!response.ok) throw new Error(`WebKit: ${value.error}: ${value.message}`);
    return value;
  }
  try {
    await vi.waitFor(() => ask('GET', 'status'), STEP_MS);
    const wanted = { capabilities: { alwaysMatch: { timeouts: { script: STEP_MS } } } };
    const { sessionId, capabilities } = await ask('POST', 'session', wanted);
    const session = `session/${sessionId}`;
    return {
      version: capabilities.browserVersion,
      goto: (url) => ask('POST', `${session}/url`, { url }),
      // WebDriver's own JSON turns a property that is `undefined` into `null`.
      evaluate: (code, input) =>
        ask('POST', `${session}/execute/sync`, {
          script: `return Promise.resolve(${callOf(code, input)}).then(JSON.stringify)`,
          args: [],
        }).then(JSON.parse),
      close: () => ask('DELETE', session).finally(stop),
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
