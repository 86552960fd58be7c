/** Edits a scenario's text to match its inputs, after the user has pointed, typed a command or changed a value. */
import { runsShell } from '../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { reworded } from '../../scenario/text/edit.ts'
import { parseText } from '../../scenario/text/parse.ts'
import type { ResolvedRun, ResolvedText } from '../../scenario/text/resolved-text.ts'
import { namesIn, renameInAction, renaming } from '../../simulation/trace/machine-names.ts'
import {
  interventionName,
  isOpeningLine,
  type RunInputs,
} from '../../simulation/trace/run-inputs.ts'
import { valuesBeyond, withNames, withSetLine } from './headings.ts'
import { type Choice, namesMessage, timedLine } from './line-choices.ts'
import { TextMemory } from './memory.ts'
import { movesOf } from './moves.ts'
import { editedPieces, type Piece, piecesOf } from './pieces.ts'
import type { Placer } from './placer.ts'
import { placeText, type Resolution, type ResolveOptions, resolveText } from './resolve.ts'
import { pastOf, type Task, Writer } from './writer.ts'

/** A refused text is returned too, so that its wrong lines can be shown. */
export type WrittenText = Resolution & { readonly text: string }

export interface WriteOptions extends Pick<ResolveOptions, 'memory' | 'beforeRun'> {
  /** Each new action keeps its instant, so that the run keeps its checksum. */
  readonly keepsInstants?: boolean | undefined
}

/** Finding a plain line takes a few runs, so a longer session is written with its instants. */
const PLAIN_LINES_MAX = 30

function rowsOf({ rows, step }: Piece, choice: Choice): string[] {
  const words = choice.at(-1) ?? ''
  if (!step) return [...choice]
  if (words === step.line.text) return [...rows]
  const line = step.isSetup ? `setup ${words}` : words
  return [...choice.slice(0, -1), reworded(step.line, line), ...rows.slice(1)]
}

interface Edit {
  readonly text: string
  readonly run: ResolvedRun
  /** It has too many new actions to try lines for them. */
  readonly isLong: boolean
}

async function editedRows(task: Task, { runs, system }: Placer, edit: Edit): Promise<string[]> {
  const old = piecesOf(edit.text, parseText(edit.text), edit.run)
  const run = task.keepsInstants ? undefined : await runs.runOf(pastOf(task.actions))
  const pieces = editedPieces(old, edit.run, task.actions, (action) =>
    run ? movesOf(action, run.model) : [{ action, ns: action.time }],
  )
  const changed = [...old, ...pieces].filter(
    (each) => !(old.includes(each) && pieces.includes(each)),
  )
  const changedNs = Math.min(...changed.map(({ ns = Infinity }) => ns))
  // After a removal the later lines may move up, as long as their results stay.
  const pins = pieces.some(({ isNew }) => isNew)
  const moves = pieces.map(
    ({ move, isNew }) => move && (pins && !isNew ? { ...move, isPinned: true } : move),
  )
  const writer = new Writer(task)
  const rows: string[] = []
  for (const [i, piece] of pieces.entries()) {
    const [move, { step, ns = 0 }] = [moves[i], piece]
    // A fault that the edit has made miss keeps its words, which may find its message again.
    const isMissed =
      move &&
      step?.act.kind === 'strike' &&
      run?.summary.didNotApply.includes(interventionName(move.action))
    const isSettled = old.includes(piece) && (ns < changedNs || typeof step?.start === 'number')
    if (!move || isSettled || (isMissed && !piece.isNew)) {
      if (step) writer.keep(step.line.text, move)
      rows.push(...piece.rows)
      continue
    }
    const later = moves.slice(i + 1).filter((each) => each !== undefined)
    // A fault on a message takes its instant from that message, so it can have the picture's words in any case.
    const isTimed = !run && piece.isNew && (edit.isLong || !namesMessage(move))
    const found = isTimed ? undefined : await writer.write(move, later)
    const choice = found ?? [timedLine(system, move.action)]
    if (!found) writer.keep(choice.join(), move)
    rows.push(...rowsOf(piece, choice))
  }
  return rows
}

/** `resolved` is what `text` has resolved to. The new text's inputs may have other instants than `inputs`, but have their results. */
export async function rewriteText(
  document: ScenarioDocument,
  text: string,
  { main }: ResolvedText,
  inputs: RunInputs,
  { memory = new TextMemory(), beforeRun, keepsInstants }: WriteOptions = {},
): Promise<WrittenText> {
  const options = { memory, beforeRun, present: inputs }
  const resolved = async (edited: string): Promise<WrittenText> => ({
    text: edited,
    ...(await resolveText(document, edited, options)),
  })
  const hasNewValues = Object.keys(valuesBeyond(document, inputs, main.inputs)).length > 0
  const rename = renaming(namesIn(main.inputs.parameters), namesIn(inputs.parameters))
  const valued = hasNewValues ? withSetLine(document, withNames(text, rename), inputs) : text
  // With new values the lines are read again, so the instants of the old actions do not matter.
  if (hasNewValues && inputs.interventions.length === main.inputs.interventions.length)
    return resolved(valued)
  const { system, set } = parseText(valued)
  const headings = [system, set].flatMap((each) => each?.line.text ?? []).join('\n')
  const empty = await placeText(document, headings, options)
  if (!empty.ok) return resolved(valued)
  const actions = inputs.interventions.filter((each) => !isOpeningLine(each))
  const interventions = main.inputs.interventions.map((each) => renameInAction(each, rename))
  // Before the user's first line, a session without the opening line runs the lesson's script.
  const hasScript = runsShell(document) && !inputs.interventions.some(isOpeningLine)
  const isLong = actions.length - interventions.length > PLAIN_LINES_MAX
  const task = {
    document,
    headings,
    actions,
    options,
    keepsInstants: keepsInstants || hasScript || isLong,
  }
  const rows = await editedRows(task, empty.placer, {
    text: valued,
    run: { ...main, inputs: { ...main.inputs, interventions } },
    isLong,
  })
  return resolved(rows.join('\n'))
}
