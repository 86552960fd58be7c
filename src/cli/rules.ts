/** `sim rules`: the rules of a run's protocol as text, and who follows them when. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { machineName } from '../analysis/lesson/work.ts'
import { followingsOf } from '../analysis/rules/followings.ts'
import { ruleLines } from '../analysis/rules/plain-text.ts'
import { NS_PER_MS } from '../base/time-units.ts'
import { recordRun } from '../many-runs/what-if/recorded-run.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { rulesIn, ruleText } from '../simulation/trace/run-rules.ts'
import { parseArguments } from './arguments.ts'
import type { Printed } from './lab.ts'
import { SELECTION_OPTIONS, select } from './selection.ts'
import { RULES_USAGE } from './usage.ts'

const OPTIONS = { ...SELECTION_OPTIONS, followed: { type: 'boolean' } } as const

interface Followed {
  readonly timeMs: number
  readonly machine: string
  readonly rule: number | undefined
}

function followedIn(model: LessonModel): Followed[] {
  const numbers = new Map(rulesIn(model.setup.rules).map(({ id, number }) => [id, number]))
  return followingsOf(model).map(({ record, host, rule }) => ({
    timeMs: model.trace.time(record) / NS_PER_MS,
    machine: machineName(model, host),
    rule: numbers.get(rule),
  }))
}

export async function rules(argv: readonly string[]): Promise<Printed> {
  const parsed = parseArguments(argv, OPTIONS, RULES_USAGE)
  const { document, inputs } = await select(parsed, RULES_USAGE)
  const { model } = await recordRun(document, inputs)
  const stated = model.setup.rules
  if (!stated) throw new BadInput(`“${document.title}” states no rules.`)
  const followed = parsed.values.followed ? followedIn(model) : undefined
  if (parsed.values.json) {
    const roles = stated.roles.map(({ name, rules }) => ({
      name,
      rules: rules.map((rule) => {
        const { id, number, part, isChanged } = rule
        return { id, number, part, text: ruleText(rule), isChanged }
      }),
    }))
    const details = stated.details?.map((pieces) => ruleText({ pieces }))
    return {
      text: `${JSON.stringify({ roles, details, note: stated.note, followed })}\n`,
      status: 0,
    }
  }
  const history = (followed ?? []).map(
    ({ timeMs, machine, rule }) => `${timeMs.toFixed(3)} ms: ${machine} follows rule ${rule}`,
  )
  return { text: `${[...ruleLines(stated), ...history].join('\n')}\n`, status: 0 }
}
