/**
 * The end of a guided run with other users. Every fault is repaired, and then the first workstation reads their files and
 * builds their programs. Only the terminals are compared, so the verdict does not rest on the file service's own records.
 */
import { NS_PER_SECOND, NS_PER_US } from '../../base/time-units.ts'
import type { BoundScenario } from '../../scenario/document/binding/bound.ts'
import { machineOf } from '../../scenario/document/binding/crash-points.ts'
import { ACTION_TABLE, actsOn, repairOf } from '../../simulation/trace/actions.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import { homeOf, SHARED_FILE, taskKindOf, workingNs } from '../../simulation/trace/other-users.ts'
import type { Episode, Intervention } from '../../simulation/trace/run-inputs.ts'
import { SHELL_PROGRAM } from '../../simulation/trace/terminal.ts'
import type { Failure, SeedResult } from './swarm.ts'

/** Longer than any timeout, so that the system has settled before each stage. */
const SETTLING_NS = 60 * NS_PER_SECOND

const READ_SHARED = `cat ${SHARED_FILE}`
const readNote = (host: string): string => `cat ${homeOf(host)}/note`
const build = (host: string, make: string): string => `cd ${homeOf(host)} && ${make} && cat calc`

/** A disk fault or a destroyed process can leave a machine in need of a restart. */
function repairsOf([fault, repair]: Episode, time: number): Intervention[] {
  if (!fault) return []
  const { action, target } = fault
  const normal = ACTION_TABLE[action].amount?.normal
  const own = normal ? { ...fault, time, amount: normal } : repairOf(fault, time)
  const needsRestart = action === 'destroy' || actsOn(action, 'disk')
  return [
    ...(own && !repair ? [own] : []),
    ...(needsRestart
      ? [{ time: time + 1, action: 'reboot', target: machineOf(target) } as const]
      : []),
  ]
}

/** Empty without other users. */
export function auditOf(bound: BoundScenario, episodes: readonly Episode[]): Intervention[] {
  const untilNs = workingNs(bound.parameters)
  const [target, ...hosts] = bound.processes.flatMap(({ program, host }) =>
    program === SHELL_PROGRAM ? host : [],
  )
  if (untilNs === 0 || target === undefined || hosts.length === 0) return []
  const ends = episodes
    .flat()
    .map(({ time, action, amount = 0 }) =>
      ACTION_TABLE[action].amount?.unit === 'us' ? time + amount * NS_PER_US : time,
    )
  const repairedNs = (Math.ceil(Math.max(untilNs, ...ends) / SETTLING_NS) + 1) * SETTLING_NS
  const time = repairedNs + SETTLING_NS
  const lines = hosts.flatMap((host) => [
    readNote(host),
    build(host, 'make'),
    build(host, 'make -B'),
  ])
  return [
    ...episodes.flatMap((episode) => repairsOf(episode, repairedNs)),
    ...[READ_SHARED, ...lines].map((text) => ({ time, action: 'type', target, text }) as const),
  ]
}

interface Command {
  readonly host: string
  readonly line: string
  readonly time: number
  output: string
  status?: number
}

const succeeded = ({ status }: Command): boolean => status === 0
const lastLine = ({ output }: Command): string => output.trimEnd().split('\n').at(-1) ?? ''
/** The text that `echo TEXT > FILE` writes. */
const echoed = ({ line }: Command): string => line.replace(/^echo (.*?) >.*/, '$1')

/** Each returns what is wrong, and undefined if the run has given it nothing to judge. */
type Judge = (commands: readonly Command[], host: string) => [Command, string[]] | undefined

const ofKind = (commands: readonly Command[], host: string, kind: string): Command[] =>
  commands.filter((each) => each.host === host && taskKindOf(each.line) === kind)

const appendsAreKept: Judge = (commands, host) => {
  const read = commands.findLast(({ line }) => line === READ_SHARED)
  const appends = ofKind(commands, host, 'append')
  if (!read || !appends.some(succeeded)) return undefined
  const problems = appends.flatMap((append) => {
    const copies = read.output.split('\n').filter((line) => line === echoed(append)).length
    // A command that has failed may still have committed.
    const isRight = copies === 1 || (copies === 0 && !succeeded(append))
    return isRight
      ? []
      : `${SHARED_FILE} has ${copies} copies of the line that “${append.line}” appended.`
  })
  return [read, problems]
}

const saveIsKept: Judge = (commands, host) => {
  const read = commands.findLast(({ line }) => line === readNote(host))
  const saves = ofKind(commands, host, 'save')
  const last = saves.findLastIndex(succeeded)
  if (!read || last < 0) return undefined
  const isKept = saves.slice(last).some((save) => echoed(save) === lastLine(read))
  return [
    read,
    isKept
      ? []
      : [
          `“${saves[last]?.line}” succeeded on ${host}, but its note now reads “${lastLine(read)}”.`,
        ],
  ]
}

const buildIsFresh: Judge = (commands, host) => {
  const [final, fresh] = ['make', 'make -B'].map((make) =>
    commands.findLast(({ line }) => line === build(host, make)),
  )
  if (!final || !fresh || !ofKind(commands, host, 'setup').some(succeeded)) return undefined
  const isSame = lastLine(final) === lastLine(fresh)
  const says = `In ${homeOf(host)}, make leaves “${lastLine(final)}”, but a fresh build gives “${lastLine(fresh)}”.`
  return [succeeded(final) ? fresh : final, isSame ? [] : [says]]
}

const JUDGES: readonly (readonly [check: string, judge: Judge])[] = [
  ['acknowledged-writes-are-kept', appendsAreKept],
  ['acknowledged-writes-are-kept', saveIsKept],
  ['final-builds-are-fresh', buildIsFresh],
]

/** Returns a function that adds the audit's findings to the run's result. */
export function watchAudit(
  context: FoldContext,
  auditNs: number,
): (result: SeedResult) => SeedResult {
  const byNumber = new Map<number, Command>()
  context.on('commandBegun', ({ entity, command, line, time }) =>
    byNumber.set(command, {
      host: context.nameOf(context.parentOf(entity)),
      line,
      time,
      output: '',
    }),
  )
  context.on(['textShown', 'commandEnded'], (record) => {
    const command = byNumber.get(record.command)
    if (command && record.type === 'textShown') command.output += record.output
    else if (command && record.type === 'commandEnded') command.status = record.status
  })
  let isDisturbed = false
  // A fault that waits for a disk's next write may strike only now.
  context.on('crash', ({ time }) => {
    isDisturbed ||= time >= auditNs
  })
  return (result) => {
    if (isDisturbed || result.limits.length > 0) return result
    const commands = [...byNumber.values()]
    const exercised = new Set(result.exercised)
    const failures: Failure[] = [...result.failures]
    for (const host of context.setup.otherUsers?.hosts ?? [])
      for (const [check, judge] of JUDGES) {
        const [command, problems = []] = judge(commands, host) ?? []
        if (!command) continue
        exercised.add(check)
        const { time, line } = command
        if (succeeded(command)) failures.push(...problems.map((says) => ({ check, time, says })))
        else
          failures.push({
            check: 'works-after-repair',
            time,
            says: `After every repair, “${line}” still fails: ${lastLine(command)}`,
          })
      }
    return { ...result, failures, exercised: [...exercised] }
  }
}
