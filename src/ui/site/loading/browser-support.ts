/** The oldest supported browsers. docs/hosting.md lists what the page can do without. */

export const OLD_BROWSER =
  'This browser is too old for parts of One Machine. Use Chrome 111, Firefox 121, Safari 16.4 or a later version.'

/** Tests the last feature that each browser gained: Chrome `color-mix`, Firefox `:has` and Safari the unit `lh`. */
export const isSupported = (): boolean =>
  CSS.supports('(color: color-mix(in srgb, red, red)) and selector(:has(a)) and (height: 1lh)')
