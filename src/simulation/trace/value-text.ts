/** Shortens the `repr` of a Python value. Names go before data does. */

const STRING_OR_NAME =
  /('(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")|\b[A-Za-z_]\w*(?:=|(?=\(\w+=))|<(\w+\.\w+): [^<>]*>/g

/** `Entry(term=1, command='a')` becomes `(1, 'a')`, and `<Role.LEADER: 3>` becomes `Role.LEADER`. */
export const withoutNames = (text: string): string =>
  text
    .replace(/\bdefaultdict\(<[^<>]*>, (\{[^{}]*\})\)/g, '$1')
    .replace(STRING_OR_NAME, (_, string?: string, member?: string) => string ?? member ?? '')

const STRING_OR_FLOAT = /('(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")|(?<![\w.])\d+\.\d{4,}/g

/** `145.10000000000002` becomes `145.1`. Three decimals keep the microseconds of a time, and a text such as `'10.0.2.1945'` stays whole. */
export const withRoundedFloats = (text: string): string =>
  text.replace(STRING_OR_FLOAT, (digits, string?: string) => {
    if (string) return string
    const value = Number(digits)
    const rounded = Number(value < 1 ? value.toPrecision(3) : value.toFixed(3))
    return Number.isInteger(rounded) ? rounded.toFixed(1) : String(rounded)
  })

/** `['a', "it's"]` becomes `[a, it's]`. */
export const withoutQuotes = (text: string): string =>
  text.replace(STRING_OR_FLOAT, (all, string?: string) => string?.slice(1, -1) ?? all)

/** At most `room` characters. What is cut keeps the place at which it first differs from one of `others`. */
export function fitValueText(text: string, room: number, others: readonly string[] = []): string {
  if (text.length <= room) return text
  const bare = withoutNames(text)
  if (bare.length <= room) return bare
  const shared = others
    .map(withoutNames)
    .map((other) => bare.split('').findIndex((each, i) => each !== other[i]))
  const difference = Math.max(0, ...shared)
  const from = Math.min(difference - (room >> 1), bare.length - room + 1)
  const rest = difference < room - 2 ? bare : `…${bare.slice(from)}`
  return rest.length <= room ? rest : `${rest.slice(0, room - 1)}…`
}
