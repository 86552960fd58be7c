/** Runs the whole system with typed lines, and returns what a user would have seen of each command. */
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import { DestroyReason, Kind } from '../../simulation/trace/kinds.ts'
import { wholeSystem } from '../../systems/shell/scenarios/whole-system/document.ts'

export const at = (seconds, action, target, rest = {}) => ({
  time: Math.round(seconds * 1e9),
  action,
  target,
  ...rest,
})
export const typed = (seconds, text, host = 'W1') => at(seconds, 'type', host, { text })

export function session(
  interventions,
  parameters = {},
  { seed = 1, mutate = undefined, horizonNs = undefined } = {},
) {
  const commands = new Map()
  const notes = []
  const notices = []
  const stored = []
  const events = []
  const inputs = {
    ...defaultInputs(wholeSystem),
    seed,
    interventions,
    parameters: { tour: 'off', ...parameters },
    ...(horizonNs && { horizonNs }),
  }
  const observer = (context) => {
    const { observe, stringOf } = context
    context.on(
      ['decided', 'commitBegun', 'crash', 'diskLost', 'blockDecayed', 'blockTorn', 'replicaStored'],
      (record) => {
        const { type, time, entity, decision, path, version } = record
        const [host, name] = context.nameOf(entity).split(/[./]/)
        events.push({ type, time, host, name, decision, path, version })
      },
    )
    observe([Kind.commandBegun], ({ entity, time, a, b }) =>
      commands.set(a, {
        shell: entity,
        host: context.nameOf(context.parentOf(entity)),
        line: stringOf(b),
        start: time,
        output: '',
      }),
    )
    observe([Kind.commandEnded], ({ time, a, b }) =>
      Object.assign(commands.get(a), { end: time, status: b }),
    )
    observe([Kind.textShown], ({ a, b }) => {
      if (commands.has(a)) commands.get(a).output += stringOf(b)
      else notices.push(stringOf(b))
    })
    observe([Kind.replicaStored], ({ time, a, b }) =>
      stored.push({ time, path: stringOf(b), exists: a > 0 }),
    )
    let note = ''
    observe([Kind.note], ({ b }) => {
      note = stringOf(b)
    })
    observe(
      [Kind.processDestroyed],
      ({ a }) => a === DestroyReason.failure && notes.push(`A program threw: ${note}`),
    )
  }
  const summary = runScenario(wholeSystem, inputs, {
    level: 'nothing',
    checks: true,
    observer,
    mutate,
    limits: { eventsMax: 2_000_000 },
  })
  const problems = [
    ...notes,
    ...summary.violations.map(({ says }) => says),
    ...(summary.endReason === 'quiescent' ? [] : [summary.endReason]),
  ]
  return { commands: [...commands.values()], notices, summary, problems, stored, events }
}
