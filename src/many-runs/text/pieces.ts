/** A text as a list from which the writer can take an action's line with its captions, and put it elsewhere. */
import type { ParsedText, Step } from '../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../scenario/text/resolved-text.ts'
import { type Intervention, isOpeningLine } from '../../simulation/trace/run-inputs.ts'
import { byInstant, isSameAction, isStrike, type Move } from './moves.ts'

/** Rows of the text. They begin with a step's line if they have one, and its captions follow. */
export interface Piece {
  readonly rows: readonly string[]
  readonly step?: Step | undefined
  /** The instant of a step. */
  readonly ns?: number
  /** A wait has none, and neither has a line that does not occur. */
  readonly move?: Move | undefined
  /** It is not in the text yet, or was somewhere else. */
  readonly isNew?: boolean
}

export function piecesOf(
  text: string,
  parsed: ParsedText,
  { inputs, lines }: ResolvedRun,
): Piece[] {
  const { steps } = parsed
  const released = lines.flatMap(({ made }, i) => (steps[i]?.act.kind === 'release' ? made : []))
  const actions = inputs.interventions.map((action, i) => {
    const { amount: _, ...hold } = action
    return released.includes(i) ? hold : action
  })
  const pieces: Piece[] = []
  for (const line of parsed.lines) {
    const [row, above] = [text.slice(line.from, line.to), pieces.at(-1)]
    const index = steps.findIndex((each) => each.line === line)
    const [step, { ns = 0, made = [] } = {}] = [steps[index], lines[index]]
    const action = actions[made[0] ?? -1]
    const move = action && { action, ns, step, isRelease: step?.act.kind === 'release' }
    if (step) pieces.push({ rows: [row], step, ns, move })
    else if (above?.step && /^caption\b/i.test(line.text))
      pieces[pieces.length - 1] = { ...above, rows: [...above.rows, row] }
    else pieces.push({ rows: [row] })
  }
  return pieces
}

/** Whether it may be the old move at another instant. An edit before a message changes that message's name too. */
function isVersionOf({ action, isRelease = false }: Move, old: Move): boolean {
  const { time, target } = old.action
  const { cut: _, ...moved } = { ...action, time, ...(isStrike(action) && { target }) }
  return isRelease === Boolean(old.isRelease) && isSameAction(moved, old.action)
}

/** A removed line takes its captions and the waits that lead to it along. Its comment stays. */
function without(pieces: readonly Piece[], gone: Piece, keepsComment: boolean): Piece[] {
  const index = pieces.indexOf(gone)
  const isWait = ({ step }: Piece): boolean => ['wait', 'until'].includes(step?.act.kind ?? '')
  const first = pieces.findLastIndex((each, i) => i < index && each.step && !isWait(each)) + 1
  const followsWaits = gone.step?.start === 'plain' && gone.step.act.kind !== 'strike'
  return pieces.flatMap((each, i) => {
    if (each !== gone && !(followsWaits && first <= i && i < index && isWait(each))) return each
    const comment = each.step?.line.comment
    return comment && (each !== gone || keepsComment) ? { rows: [comment] } : []
  })
}

/** Below the last line that starts no later, but above the comments on the next one. */
function placeFor(pieces: readonly Piece[], ns: number): number {
  const above = pieces.findLastIndex((each) => each.ns !== undefined && each.ns <= ns)
  const next = pieces.findIndex((each, i) => i > above && each.ns !== undefined)
  const end = pieces.findLastIndex(({ rows, move }) => move || rows[0]?.trim()) + 1
  // An empty row parts the first action from the headings.
  if (next < 0) return above < 0 ? Math.min(end + 1, pieces.length) : end
  if (above < 0) return next
  const caption = pieces.findLastIndex(
    ({ rows }, i) => i < next && /^\s*caption\b/i.test(`${rows}`),
  )
  return Math.max(above, caption) + 1
}

/** The pieces without the lines of actions that are no longer there, and with the new actions. */
export function editedPieces(
  old: readonly Piece[],
  { inputs, lines }: ResolvedRun,
  actions: readonly Intervention[],
  movesOf: (action: Intervention) => Move[],
): Piece[] {
  const added = actions.filter((each) => !isOpeningLine(each))
  const isRemoved = inputs.interventions.map((action) => {
    const same = added.findIndex((each) => isSameAction(each, action))
    return added.splice(same, same < 0 ? 0 : 1).length === 0
  })
  const gone = old
    .filter(({ step }) => step)
    .filter((_, i) => lines[i]?.made.some((index) => isRemoved[index]))
  let pieces = [...old]
  const inserted: Piece[] = []
  for (const move of added.flatMap(movesOf).sort(byInstant)) {
    const index = gone.findIndex((each) => each.move && isVersionOf(move, each.move))
    const [former] = gone.splice(index, index < 0 ? 0 : 1)
    const { rows = [], step } = former ?? {}
    const piece = { rows, step, ns: move.ns, move: { ...move, step, isPinned: Boolean(former) } }
    // A hold that has been released, or a fault that has followed its message, stays where it is.
    const stays =
      former && isStrike(move.action) && !move.isRelease && former.step?.start === 'plain'
    if (stays) pieces[pieces.indexOf(former)] = piece
    else inserted.push({ ...piece, isNew: true })
    if (former && !stays) pieces = without(pieces, former, false)
  }
  for (const piece of gone) pieces = without(pieces, piece, true)
  for (const piece of inserted) pieces.splice(placeFor(pieces, piece.ns ?? 0), 0, piece)
  return pieces
}
