/** Recognises a spreadsheet's totals and notes. A row that could be a student's is not one of them. */

const label = (words: string): RegExp =>
  new RegExp(
    `^((grand|class|group|course|overall) )?(${words})( (score|grade|mark|points|students|submissions))?[\\s\\d:=.,%/()]*(students)?$`,
    'i',
  )
const SUMMARY = label(
  'totals?|subtotal|average|avg|median|minimum|maximum|standard deviation|std\\.? ?dev|points possible|manual posting|' +
    'summe|gesamt|durchschnitt|mittelwert|moyenne|promedio|totale|totaal|gemiddelde',
)
/** People have these names too. */
const AMBIGUOUS = label('sum|mean|min|max|count')
const NOTE =
  /^((notes?|source|legend):|(exported|generated|downloaded|printed|last updated)(:| (on|at|by|from) | \d)|page \d+ of \d+$|©)/i
/** Several words in lower case and a full stop, which “Ana de la Cruz Jr.” does not have. */
const isSentence = (text: string): boolean =>
  /[.!]$/.test(text) && (text.match(/ \p{Ll}{4}/gu) ?? []).length >= 3

export interface LinklessRow {
  /** Without the empty ones. */
  readonly cells: readonly string[]
  readonly name: string
  readonly id: string
  /** The table has a header, and no link follows. */
  readonly isInFooter: boolean
  readonly followsSummary: boolean
}

export function isSummary({ cells, name, id, isInFooter, followsSummary }: LinklessRow): boolean {
  // The label may stand in any column.
  const text = /\p{L}/u.test(name) ? name : (cells[0] ?? '')
  if (NOTE.test(text) || (isInFooter && cells.length === 1 && isSentence(text))) return true
  // A row with a student number or a mail address is a student's.
  if ((id && id !== text) || cells.some((cell) => cell.includes('@'))) return false
  const isFigures = cells.length > 1 && cells.every((cell) => cell === text || !/\p{L}/u.test(cell))
  return SUMMARY.test(text) || (followsSummary && isInFooter && isFigures && AMBIGUOUS.test(text))
}
