/**
 * Gives each of the decisions that a sandbox's author has named to the operation that it is about. Mere order decides nothing,
 * so a decision about no operation of the user's is only an event.
 */
import type { RecordIndex } from '../../simulation/trace/record.ts'
import { type Decision, type Operation, turnOf } from '../../simulation/trace/work.ts'
import type { LessonModel } from '../lesson/model.ts'
import { originOf } from '../lesson/slice.ts'
import { decisionSentence } from '../lesson/work.ts'
import { withoutMarks } from '../wording/marks.ts'
import { sentenceMatcher } from './named-events.ts'
import type { Asked } from './operation-rows.ts'

export interface Reason {
  readonly at: RecordIndex
  /** It may contain `**bold**`. */
  readonly sentence: string
  readonly operation: Operation
  /** It follows the end of that operation, and so does not explain its result. */
  readonly isLater: boolean
}

const ARGUMENT = '{argument}'

/** The operation that is being carried out for the work that began at this record. */
const begunAt = (operations: readonly Operation[], record: RecordIndex): Operation | undefined =>
  operations.findLast((each) => turnOf(each) <= record)

/** The system says which operation it is about, or one operation's fate rests on it, or it is that operation's own work. */
function ownerOf(
  model: LessonModel,
  operations: readonly Operation[],
  { at, host, about }: Decision,
): Operation | undefined {
  if (about !== undefined) return operations.find(({ start }) => start === about)
  const resting = operations.filter(
    (each) => each.restsOn?.includes(at) || (each.end === at && each.host === host),
  )
  const origin = operations.find(({ start }) => start === originOf(model, at))
  if (resting.length > 1)
    return resting.find((each) => each === origin) ?? resting.find((each) => each.host === host)
  const settles = model
    .work()
    .operations.find((each) => each.settles !== undefined && each.restsOn?.includes(at))?.settles
  return resting[0] ?? (settles === undefined ? origin : begunAt(operations, settles))
}

/** In order. A pattern with `{argument}` names only the operations whose call has that first argument. */
export function reasonsOf(
  model: LessonModel,
  asked: readonly Asked[],
  patterns: readonly string[],
): Reason[] {
  const { trace } = model
  const testsFor = (argument: string): ((sentence: string) => boolean)[] =>
    patterns.map((pattern) => sentenceMatcher(pattern.replaceAll(ARGUMENT, () => argument)))
  const anyOperation = testsFor('*')
  const hasArguments = patterns.some((pattern) => pattern.includes(ARGUMENT))
  const listed = asked
    .flatMap(({ call, operation }) => {
      const argument = call?.text?.split(/\s+/)[1] ?? ''
      return operation ? { operation, tests: hasArguments ? testsFor(argument) : anyOperation } : []
    })
    .sort((a, b) => a.operation.start - b.operation.start)
  return model.work().decisions.flatMap((decision) => {
    const { at } = decision
    const sentence = decisionSentence(model, decision)
    const plain = withoutMarks(sentence)
    const isNamedBy = (tests: typeof anyOperation): boolean => tests.some((test) => test(plain))
    if (!isNamedBy(anyOperation)) return []
    const candidates = listed
      .filter(
        ({ operation, tests }) => operation.start <= at && (!hasArguments || isNamedBy(tests)),
      )
      .map(({ operation }) => operation)
    const operation = ownerOf(model, candidates, decision)
    if (!operation) return []
    const isLater =
      operation.end < at &&
      trace.time(operation.end) < trace.time(at) &&
      !operation.restsOn?.includes(at)
    return { at, sentence, operation, isLater }
  })
}
