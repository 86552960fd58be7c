/** Lets a sweep assert that its faults took effect. A fault that matches nothing, or comes after the run's end, tests nothing. */
import { expect } from 'vitest'
import { type Intervention, interventionName } from '../../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'

export const appliedFaults = (
  faults: readonly Intervention[],
  { didNotApply, simulatedNs }: RunSummary,
): Intervention[] =>
  faults.filter(
    (fault) => fault.time <= simulatedNs && !didNotApply.includes(interventionName(fault)),
  )

/** A pattern is part of the kind, because it would silently match nothing once its frames were renamed. */
const kindOf = ({ action, target }: Intervention): string =>
  target.includes('*') ? `${action} ${target}` : action

/** Collects the faults of a sweep's runs. */
export class SweptFaults {
  private readonly given = new Set<string>()
  private readonly applied = new Set<string>()

  add(faults: readonly Intervention[], summary: RunSummary): void {
    for (const fault of faults) this.given.add(kindOf(fault))
    for (const fault of appliedFaults(faults, summary)) this.applied.add(kindOf(fault))
  }

  expectEachKindApplied(): void {
    expect(this.given.size, 'the kinds of fault in the sweep').toBeGreaterThan(0)
    const unapplied = [...this.given].filter((kind) => !this.applied.has(kind))
    expect(unapplied, 'the faults that took effect in no run').toEqual([])
  }
}
