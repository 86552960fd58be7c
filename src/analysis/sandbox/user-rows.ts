/** What each simulated user is doing at one instant, and how their last command has ended. */
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import type { LessonModel } from '../lesson/model.ts'
import { duration } from '../wording/durations.ts'
import { programsAt } from './command-programs.ts'
import { rowOf } from './operation-rows.ts'
import { endNsOf, type TypedCommand, typedCommandsOf } from './typed-commands.ts'

export interface UserRow {
  /** The command that is running. */
  readonly running: TypedCommand | undefined
  /** `in progress`, or without a command such as `is down`. Only the stage says where programs run, because it renews its words at other instants. */
  readonly activity: string
  /** The last command that has ended. It stays until the next one has. */
  readonly ended: TypedCommand | undefined
  /** Such as `done in 3.8 s`. */
  readonly result: string
}

const indexOf = cached((model: LessonModel) => ({
  commands: groupBy(typedCommandsOf(model.trace).simulated, ({ host }) => host),
  operations: new Map(model.work().operations.map((each) => [each.start, each])),
}))

/** A result in the words of the real user's rows. A model of the recent past has none for an older command. */
function resultOf(model: LessonModel, command: TypedCommand, prefix: number): string {
  const { trace } = model
  const operation = indexOf(model).operations.get(command.at)
  if (operation)
    return rowOf(model, { time: 0, operation }, { prefix, isSettled: false }, false).words
  if (command.outcome === 'interrupted') return 'interrupted'
  const time = duration(endNsOf(trace, command) - trace.time(command.at))
  return `${command.outcome === 'done' ? 'done in' : 'fails after'} ${time}`
}

function withoutCommand(model: LessonModel, host: string, prefix: number): string {
  const { trace, outages, setup } = model
  const isDown = outages.some(
    (each) => trace.nameOf(each.host) === host && each.at < prefix && prefix <= each.end,
  )
  if (isDown) return 'is down'
  return trace.time(Math.max(0, prefix - 1)) > (setup.otherUsers?.untilNs ?? 0)
    ? 'has left'
    : 'is idle'
}

/** A program goes on after its workstation's crash, until its host finds out. */
function orphanWords(
  { trace }: LessonModel,
  commands: readonly TypedCommand[],
  prefix: number,
): string {
  const hasOrphans = programsAt(trace, prefix).some((each) =>
    commands.some(({ command, end }) => command === each.command && end < prefix),
  )
  return hasOrphans ? ', with orphans' : ''
}

export function userRowAt(model: LessonModel, host: string, prefix: number): UserRow {
  const commands = indexOf(model).commands.get(host) ?? []
  const count = countWhile(commands, ({ end }) => end < prefix)
  const [ended, next] = [commands[count - 1], commands[count]]
  const running = next && next.at < prefix ? next : undefined
  return {
    running,
    activity: running
      ? 'in progress'
      : withoutCommand(model, host, prefix) + orphanWords(model, commands, prefix),
    ended,
    result: ended ? resultOf(model, ended, prefix) : '',
  }
}
