type Pressed = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>

const SIGNS: Readonly<Record<string, string>> = { Comma: ',', Period: '.' }
const SHORTCUT = /^[a-z,.=+?[\]-]$/i

/**
 * A letter of another script counts as the Latin letter on the same key, in lower case. A slide remote sends the full stop
 * key of a US keyboard, so that key and the comma's keep their signs, unless the layout has another shortcut there.
 */
export function characterOf({ key, code, shiftKey }: Pressed): string {
  const sign = SIGNS[code]
  if (sign && !shiftKey && !SHORTCUT.test(key)) return sign
  const isOtherScript = /(?!\p{Script=Latin})[\p{L}\p{M}]/u.test(key) && /^Key/.test(code)
  return (isOtherScript ? code.slice(-1) : key).toLowerCase()
}
