/** The ways in which a move could be written after the lines so far, from the plainest to the exact form. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { parseText } from '../../scenario/text/parse.ts'
import type { Step } from '../../scenario/text/parsed-text.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { faultWords, timeWords, wordingsOf } from './action-words.ts'
import { isSameAction, isStrike, type Move } from './moves.ts'
import { eventsAfter, messagesAfter, messageWords } from './phrases.ts'
import type { Placer } from './placer.ts'
import { planStep } from './plan.ts'
import type { System } from './system.ts'

/** The move's own line is the last. A wait may precede it. */
export type Choice = readonly string[]

/** Each costs a run. */
const EVENTS_TRIED = 2

const withoutStart = ({ line, start }: Step): string[] =>
  typeof start === 'number' ? [] : [line.text.replace(/^((setup|meanwhile)\b[\s:]*)*/i, '')]

function* namedStrikes(placer: Placer, model: LessonModel, fault: Intervention): Iterable<Choice> {
  const [name, machine] = fault.target.split('@')
  const { all, phraseOf } = messagesAfter(placer, model, machine)
  const message = all.find((each) => each.name === name)
  const phrase = message && phraseOf(message)
  if (phrase) yield [faultWords(placer.system, fault, phrase)]
}

/** A start is the waits before the line, and then the words that it begins with. */
function* startsNear(
  placer: Placer,
  model: LessonModel,
  { ns, isRelease }: Move,
): Iterable<Choice> {
  const { nextNs } = placer.above(placer.lines.length)
  const hasAbove = placer.lines.length > 0
  if (hasAbove && ns === nextNs) yield ['meanwhile ']
  yield ['']
  if (ns <= nextNs) return
  // A hold that ends as it begins would show nothing.
  if (hasAbove && !isRelease) yield ['meanwhile ']
  const { all, phraseOf } = eventsAfter(placer, model)
  const earlier = all.filter(({ doneNs }) => doneNs <= ns).sort((a, b) => b.doneNs - a.doneNs)
  for (const phrase of earlier.slice(0, EVENTS_TRIED).map(phraseOf))
    if (phrase) yield [`wait until ${phrase}`, '']
  for (const digits of [2, 4])
    yield [`wait ${timeWords(Number((ns - nextNs).toPrecision(digits)))}`, '']
}

/** A fault on the next message, whichever that is, starts like a fault on a machine. */
export const namesMessage = ({ action, isRelease }: Move): boolean =>
  !isRelease && isStrike(action) && !action.target.includes('*')

/** `held` is the index of the line whose hold the move releases. `modelOf` simulates the lines so far. */
export async function* choicesFor(
  placer: Placer,
  move: Move,
  held: number | undefined,
  modelOf: () => Promise<LessonModel>,
): AsyncIterable<Choice> {
  const { action, ns, isRelease, isPinned, step } = move
  const message = placer.lines[held ?? -1]?.message
  const released = [message && messageWords(message), action.target]
  const own = isRelease
    ? released.flatMap((words) => (words ? `release ${words}` : []))
    : wordingsOf(placer.system, action)
  const isNamed = namesMessage(move)
  const wordings = [...(step && !isNamed ? withoutStart(step) : []), ...own]
  if (step) yield [step.line.text]
  if (isNamed) yield* namedStrikes(placer, await modelOf(), action)
  else if (!isPinned)
    for (const start of startsNear(placer, await modelOf(), move))
      for (const words of wordings) yield start.with(-1, start.at(-1) + words)
  else if (placer.lines.at(-1)?.nextNs === ns)
    yield* wordings.map((words) => [`meanwhile ${words}`])
  yield* wordings.map((words) => [`${timeWords(isRelease ? ns : action.time)} ${words}`])
  if (!isRelease) yield [formatIntervention(action)]
}

/** It needs no run. The rare action that would be read as another has its exact form. */
export function timedLine(system: System, action: Intervention): string {
  const isMeant = (line: string): boolean => {
    const [step] = parseText(line).steps
    const plan = step && planStep(system, step, false)
    if (typeof plan !== 'object' || plan.kind !== 'act' || plan.rejoins) return false
    return isSameAction({ ...plan.action, time: action.time }, action)
  }
  const lines = wordingsOf(system, action).map((words) => `${timeWords(action.time)} ${words}`)
  return lines.find(isMeant) ?? formatIntervention(action)
}
