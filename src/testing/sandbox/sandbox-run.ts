/** What a sandbox shows at an instant, as plain text for tests. */
import { chipText } from '../../analysis/lesson/figure.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { explainedRun } from '../experiments/experiments.ts'

interface SandboxRun {
  readonly model: LessonModel
  /** The checks that the run violates. */
  readonly violations: string[]
  /** Each is `label: result`, or has what it waits for. Without a time, they are those at the end. */
  readonly operations: (ms?: number) => string[]
  /** All that one operation waits for, in order. */
  readonly waitsOf: (nth: number) => string[]
  /** The texts that the stage declares inside and beside a machine. */
  readonly stageAt: (ms: number, machine: string) => string[]
}

export async function sandboxRun(
  document: ScenarioDocument,
  actions: readonly string[],
  values: Readonly<Record<string, string | number>> = {},
): Promise<SandboxRun> {
  const { model, summary } = await explainedRun(document, {
    parameters: { ...document.byHand?.values, ...values, byHand: 'on' },
    interventions: actions.map(parseFault),
  })
  const { trace, cards, stage } = model
  const { operations } = model.work()
  const prefixAt = (ms?: number): number =>
    ms === undefined ? trace.length : trace.firstAt(Math.round(ms * NS_PER_MS) + 1)
  return {
    model,
    violations: summary.violations.map(({ check }) => check),
    operations: (ms) =>
      operations
        .filter(({ start }) => start < prefixAt(ms))
        .map(({ label, end, result, waits = [] }) => {
          const words = end < prefixAt(ms) ? result : latest(waits, prefixAt(ms))?.words
          return `${label}: ${words ?? 'in progress'}`
        }),
    waitsOf: (nth) => operations[nth]?.waits?.map(({ words }) => words) ?? [],
    stageAt: (ms, machine) => {
      const {
        rows = [],
        stageRows = [],
        statuses = [],
      } = cards.find(({ name }) => name === machine) ?? {}
      const setOf = (name: string) => stage?.machines.find(({ names }) => names.includes(name))
      const set =
        setOf(machine) ?? setOf(machine.replace(/\d+$/, '*')) ?? setOf('*') ?? stage?.machines[0]
      return [...(set?.inside ?? []), ...(set?.outside ?? [])].flatMap(({ state }) => {
        if (state === 'status') return latest(statuses, prefixAt(ms))?.text ?? []
        const row = [...stageRows, ...rows].find(({ label }) => label === state)
        return latest(row?.history ?? [], prefixAt(ms))?.chips.map(chipText) ?? []
      })
    },
  }
}
