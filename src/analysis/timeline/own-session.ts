/** What the Timeline tells of a user's own commands besides their messages. A lesson has a caption for that. */

import { cached } from '../../base/cached.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { labelOf, nameOf } from '../lesson/message-fields.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { Intervals } from '../lesson/sorted.ts'
import { typedCommandsOf } from '../sandbox/typed-commands.ts'
import { commandName } from '../wording/command-name.ts'
import { messagesOf } from './lane-tracks.ts'
import { commandOfItem } from './room.ts'
import { isTrack } from './run-tracks.ts'
import { ownLook, spansIn, type TimeRange, type Track, trackOf } from './track.ts'

/** A command that the shell carries out itself, such as `commit`, has no program's bar. It gets one if its workstation sends anything. */
export const commandBarsOf = cached(({ trace, unfolded }: LessonModel) =>
  cached((node: LessonNode): Track => {
    const bars = typedCommandsOf(trace).own.flatMap(({ host, line, at, end }) => {
      if (host !== node.name) return []
      const own = unfolded.overlapping(at, end, NONE).filter((item) => item.node === node)
      const sends = own.some((item) => item.type === 'message' && item.at >= at)
      const bar = { at, end, label: commandName(line), tone: 'muted' } as const
      return sends && !own.some(({ isProgram }) => isProgram) ? bar : []
    })
    return trackOf(node.name, bars, ownLook)
  }),
)

/** A coordinator that restarts sends its old decisions again. Without its name, T1's COMMIT would seem to decide T2. */
function withNameIfLate(whole: LessonModel, item: Item): Item {
  const { type, at, node, isReply } = item
  const restart = whole.outages.findLast(({ host, end }) => host === node.host && end < at)
  if (!restart || type !== 'message' || isReply) return item
  const bar = whole.unfolded.all.find(
    (each) => isTrack(each.node) && commandOfItem(whole, each) === commandOfItem(whole, item),
  )
  const transaction = bar && bar.end < restart.end && bar.stages?.at(-1)?.phase?.transaction
  if (!transaction) return item
  return { ...item, transaction, label: labelOf({ ...item, name: nameOf(item), transaction }) }
}

/** `shown` is the part of `whole` that has room. */
export const withLateNames = (whole: LessonModel, shown: LessonModel): LessonModel => ({
  ...shown,
  unfolded: new Intervals(shown.unfolded.all.map((item) => withNameIfLate(whole, item))),
})

/** The first message of each kind that a range has and that is not shown. The version in a read's reply is no kind of its own. */
export function kindsLeftOut(whole: LessonModel, shown: LessonModel, range: TimeRange): Item[] {
  const kindsIn = (model: LessonModel): Map<string, Item> =>
    new Map(
      spansIn(whole.trace, messagesOf(model), range, NONE)
        .map((item) => [nameOf(item), item] as const)
        .reverse(),
    )
  const drawn = kindsIn(shown)
  return [...kindsIn(whole)]
    .flatMap(([label, item]) => (drawn.has(label) || label === '' ? [] : { ...item, label }))
    .sort((a, b) => a.at - b.at)
}
