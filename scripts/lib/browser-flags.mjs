// How browser tests and measurements start the browser.

/**
 * For each new window the browser loads pages of its own, for its address bar: one and a half seconds of a processor,
 * and there is a window for every test. This list replaces Playwright's, so what of that matters here is in it.
 */
const disabled = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxFullPopup',
  'WebUIOmniboxAimPopup',
  'PreloadTopChromeWebUI',
  'AimEnabled',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
]

/** Chromium cannot use its sandbox as root. Playwright turns it off unless given `chromiumSandbox`. */
export const SANDBOX = process.getuid?.() !== 0

export const BROWSER_FLAGS = [
  ...(SANDBOX ? [] : ['--no-sandbox']),
  // Software GL makes canvas many times slower than it is for anyone.
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  `--disable-features=${disabled.join()}`,
]
