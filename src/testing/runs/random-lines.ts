/** Draws lines of a scenario's text that suit a Sandbox and the run so far. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { eventSentences } from '../../analysis/sandbox/named-events.ts'
import type { RandomStream } from '../../simulation/engine/random.ts'
import { usualCall } from '../../simulation/trace/calls.ts'
import { runsShell } from '../../simulation/trace/terminal.ts'

const SHELL_LINES = [
  'ls',
  'echo 1 > note',
  'cat note',
  'begin',
  'commit',
  'sleep 1 &',
  'wc note @ *',
]

export function randomOperation({ setup }: LessonModel, random: RandomStream): string {
  const terminals = setup.hosts.filter(({ role }) => role === 'workstation')
  const lines = runsShell(setup)
    ? terminals.flatMap(({ name }) => SHELL_LINES.map((line) => `${name} ${line}`))
    : Object.entries(setup.offers ?? {}).flatMap(([machine, offers]) =>
        offers.map((offer) => `${machine} ${usualCall(offer)}`),
      )
  return lines[random.below(lines.length)] ?? ''
}

/** The line above has started at `aboveNs`. Now and then, a line names what the system lacks. */
export function randomLine(model: LessonModel, aboveNs: number, random: RandomStream): string {
  const { trace, setup, unfolded } = model
  const pick = <One>(all: readonly One[]): One | undefined => all[random.below(all.length)]
  const isLater = ({ at }: { at: number }): boolean => trace.time(at) >= aboveNs
  const machine = pick(setup.hosts)?.name
  const message = pick(unfolded.all.filter((each) => each.type === 'message' && isLater(each)))
  const words = pick([message?.label, message?.label.replace(/ .*/, '')]) ?? 'NOTHING'
  const receiver = pick(message?.arrivals ?? [])?.to.name
  const named = [
    pick(['', '', 'the second ']),
    words,
    message && pick(['', ` from ${message.node.name}`]),
    receiver && pick(['', ` to ${receiver}`]),
  ].join('')
  const event = pick(eventSentences(model).filter(isLater))?.sentence.replace(/, because .*/, '')
  const operation = randomOperation(model, random)
  const fault = pick([`crash ${machine}`, `restart ${machine}`, `isolate ${machine}`, 'heal'])
  const rareFault = pick([`timeout ${machine}`, `tear ${machine}`, `pause ${machine} for 5 ms`])
  const instant = `${(aboveNs * random.below(200)) / 1e8} ms`
  const lines = [
    ...[operation, operation, operation, `meanwhile ${operation}`, `${instant} ${operation}`],
    ...[`drop ${named}`, `duplicate ${named}`, `hold ${named}`, `delay ${named} by 3 ms`],
    ...[fault, `meanwhile ${fault}`, `${instant} ${fault}`, rareFault, 'release'],
    ...[`wait until ${event ?? 'nothing happens'}`, `wait ${1 + random.below(50)} ms`],
  ]
  return pick(lines) ?? ''
}
