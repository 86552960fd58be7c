/** What a key means as a shortcut, whatever the keyboard's layout. */

type Pressed = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>

const SIGNS: Readonly<Record<string, string>> = {
  Comma: ',',
  Period: '.',
  BracketLeft: '[',
  BracketRight: ']',
  Minus: '-',
  Equal: '=',
  Slash: '/',
}
const SHORTCUT = /^[a-z\d,.=+?/[\]-]$/i
const OTHER_SCRIPT = /(?![\p{Script=Latin}\p{Script=Common}])[\p{L}\p{M}]/u

/** What the same key types on a US keyboard. */
const usCharacter = (code: string): string | undefined =>
  SIGNS[code] ?? /^(?:Key|Digit)(.)$/.exec(code)?.[1]

function countsByPosition({ key, code, shiftKey }: Pressed): boolean {
  if (SHORTCUT.test(key)) return false
  // An input method reports every key as “Process”.
  if (OTHER_SCRIPT.test(key) || key === 'Process') return true
  // Hebrew has its apostrophe among the letters.
  if (code === 'KeyW') return /^['׳]$/.test(key)
  // AZERTY's digits need Shift, and a slide remote sends the full stop key of a US keyboard.
  return !shiftKey && /^(Digit|Comma|Period)/.test(code)
}

/** A character in lower case, or the name of a key such as Enter. A key that types a shortcut keeps it, as on Dvorak. */
export function characterOf(event: Pressed): string {
  const key = (countsByPosition(event) && usCharacter(event.code)) || event.key
  return key.length === 1 ? key.toLowerCase() : key
}

/** AZERTY has “-” on its 6, and Czech has “+” on its 1. */
export const digitUnderSign = ({ key, code }: Pressed): string | undefined =>
  /^[+-]$/.test(key) ? /^Digit(.)$/.exec(code)?.[1] : undefined

/** Many layouts type these signs with Option or AltGr, which Windows reports as Ctrl+Alt. */
export function isBrowserShortcut({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return metaKey || (altKey ? !/^[[\]\\/=+?,.-]$/.test(key) : ctrlKey)
}
