/** A sandbox whose buttons have been pressed in turn until it holds as many actions as a link can. */
import { askedIn } from '../../analysis/sandbox/operation-rows.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { buttonsOf, nextPress, type Request } from '../../ui/experimenting/sandbox/presses.ts'
import { type Trial, trial } from '../runs/trial.ts'

interface FullSandbox extends Trial {
  /** The errors that any figure has shown in place of its drawing. */
  readonly brokenFigures: string[]
}

export async function fullSandbox(document: ScenarioDocument): Promise<FullSandbox> {
  const parameters = { ...document.byHand?.values, byHand: 'on' }
  const { offers } = trial(document, { parameters }).setup
  const buttons = buttonsOf(document, offers)
  const exists = ({ machine }: Request): boolean => machine in (offers ?? {})
  const readyNs = (document.byHand?.readyMs ?? 0) * NS_PER_MS

  function pressed(count: number, gapNs: number): Intervention[] {
    const calls: Intervention[] = []
    for (let i = 0; calls.length < count; i++) {
      const { requests } = nextPress(buttons[i % buttons.length]!, calls, exists, String)
      const time = Math.round(readyNs + (i + 1) * gapNs)
      for (const { machine, text } of requests)
        calls.push({ time, action: 'call', target: machine, text })
    }
    return calls.slice(0, count)
  }
  const runOf = (interventions: Intervention[]): Trial =>
    trial(document, { parameters, interventions, horizonNs: interventions.at(-1)!.time })

  // The presses are as far apart as the first one takes, so most meet a system that is still at work.
  const interventions = pressed(1, NS_PER_MS)
  const first = runOf(interventions)
  const inputs = { ...defaultInputs(document), parameters, interventions }
  const model = await loadLessonModel({ ...first, inputs })
  const { start, end } = askedIn(model, interventions, [])[0]!.operation!
  const gapNs = Math.max(NS_PER_MS, first.trace.time(end) - first.trace.time(start))

  const run = runOf(pressed(LIMITS.actions, gapNs))
  const broken = new Set<string>()
  for (let i = 0; i < run.trace.length; i++) {
    const record = run.trace.kind(i) === Kind.figureDrawn ? run.trace.read(i) : null
    if (record?.type === 'figureDrawn' && record.data.includes(': error"')) broken.add(record.data)
  }
  return { ...run, brokenFigures: [...broken] }
}
