/** Makes a checker of an invariant that a document states over the variables of its scripts. */

import { isTrue } from '../trace/expression/evaluate.ts'
import { parseExpression } from '../trace/expression/parse.ts'
import { type Expression, ExpressionError } from '../trace/expression/syntax.ts'
import type { Checker, FoldContext, Verdict } from '../trace/fold.ts'
import { EndReason } from '../trace/kinds.ts'
import { type Assertion, NOT_EVALUABLE, type ScriptNames } from '../trace/script.ts'
import { ValueWriter } from '../trace/script-display.ts'
import { ScriptObserver } from '../trace/script-observer.ts'
import { Faults } from './faults.ts'

const PROCESSES_NAMED = 8

/** Null if it cannot be evaluated, which is reported here. */
function holds(observer: ScriptObserver, expression: Expression, verdict: Verdict): boolean | null {
  try {
    const result = isTrue(observer.evaluate(expression))
    verdict.exercised()
    return result
  } catch (error) {
    if (!(error instanceof ExpressionError)) throw error
    const says = `The assertion cannot be evaluated: ${error.message}. This is an error in the scenario; a variable is 0 until it is set.`
    verdict.assumptionFailed({ limit: NOT_EVALUABLE, says })
    return null
  }
}

/** An error is reported only at the end of the run, when every variable has had its chance to be set. */
function isMet(observer: ScriptObserver, expression: Expression): boolean {
  try {
    return isTrue(observer.evaluate(expression))
  } catch (error) {
    if (error instanceof ExpressionError) return false
    throw error
  }
}

/** The values that the last evaluation read. */
function counterexample(
  { read, destroyed, erased }: ScriptObserver,
  { setup }: FoldContext,
): string {
  const writer = new ValueWriter(setup.scripts)
  const states = [...read].map(([process, variables]) => {
    const values = [...variables].map(([name, value]) => {
      const [now, before] = [value, erased.get(process)?.get(name) ?? value].map((each) =>
        writer.value(each, writer.shapeOf(process, name)),
      )
      return `${name} = ${now}${before === now ? '' : ` (it was ${before} before the restart)`}`
    })
    return destroyed.has(process)
      ? `${process} had ${values.join(', ')} when it stopped`
      : `${process} has ${values.join(', ')}`
  })
  const more = states.length > PROCESSES_NAMED ? '; …' : ''
  return states.slice(0, PROCESSES_NAMED).join('; ') + more || 'it reads no variable'
}

export function assertionChecker(assertion: Assertion, names: ScriptNames): Checker {
  const source = 'always' in assertion ? assertion.always : assertion.eventually
  const expression = parseExpression(source)
  const { id, label = id.replaceAll('-', ' ') } = assertion
  if ('always' in assertion)
    return {
      id,
      label,
      says: assertion.says ?? `Always: ${source}.`,
      start(context, verdict) {
        let held = true
        const observer = new ScriptObserver(context, names, (record) => {
          const now = holds(observer, expression, verdict) ?? held
          if (held && !now)
            verdict.broken(`Violated: ${counterexample(observer, context)}.`, record)
          held = now
        })
        return (endNs) => observer.end(endNs)
      },
    }
  return {
    id,
    label,
    says: assertion.says ?? `When the run ends: ${source}.`,
    kind: 'liveness',
    start(context, verdict) {
      const faults = new Faults(context)
      const observer: ScriptObserver = new ScriptObserver(context, names, () =>
        verdict.met(isMet(observer, expression)),
      )
      const end = (endNs: number, reason: number): void => {
        if (reason !== EndReason.quiescent && reason !== EndReason.time) return
        observer.end(endNs)
        if (holds(observer, expression, verdict) !== false) return
        const says = `False when the run ends: ${counterexample(observer, context)}.`
        const stableMs = (endNs - faults.stableSinceNs) / 1e6
        if (reason === EndReason.time && stableMs < (assertion.withinMs ?? 0))
          verdict.assumptionFailed({
            limit: 'run-too-short',
            says: `${says} The run ended too soon after the last fault to tell.`,
          })
        else verdict.broken(says)
      }
      return end
    },
  }
}
