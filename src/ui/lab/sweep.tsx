/** The parameter sweep view. Its state lives in the URL. */
import { type ReactElement, useEffect, useMemo } from 'react'
import { figure, unitOf, valueWords } from '../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { orRefused, Refusal, type Refused } from '../../document/refusal.ts'
import { planSweep, type SweepPlan, seriesOf, sweepCsv, sweepRequests } from '../../lab/sweep.ts'
import { parseIntervention } from '../../share/interventions.ts'
import type { Intervention } from '../../trace/run-inputs.ts'
import { Button } from '../controls/button.tsx'
import { useApp } from '../store/context.ts'
import { formatMean, formatSpread } from './format.ts'
import { labRuns } from './lab-runs.ts'
import { Plot, type PlotLine } from './plot.tsx'
import { RunBar } from './run-bar.tsx'
import { SweepFields } from './sweep-fields.tsx'
import { formIn, type SweepForm } from './sweep-query.ts'
import { download, runLink, useProgress } from './use-lab.ts'

interface Props {
  readonly documents: readonly ScenarioDocument[]
  readonly query: string
}

function interventionIn(text: string): Intervention {
  const parsed = parseIntervention(text)
  if (!parsed.ok) throw new Refusal('', parsed.sentence)
  return parsed.intervention
}

function planOf(
  form: SweepForm,
  documents: readonly ScenarioDocument[],
): { readonly ok: true; readonly plan: SweepPlan } | Refused {
  const document = documents.find(({ id }) => id === form.scenario)
  if (!document)
    return { ok: false, sentence: `There is no scenario “${form.scenario}” here.`, place: '' }
  return orRefused(() => ({
    ok: true as const,
    plan: planSweep(document, { ...form, interventions: form.actions.map(interventionIn) }),
  }))
}

export function Sweep({ documents, query }: Props): ReactElement {
  const form = useMemo(() => formIn(query, documents), [query, documents])
  const planned = useMemo(() => planOf(form, documents), [form, documents])
  const isEnlarged = useApp((s) => s.origin !== null) && new URLSearchParams(query).has('metric')
  // biome-ignore lint/correctness/useExhaustiveDependencies: a card's curve is drawn at once, but an edit of the form waits for its button
  useEffect(() => {
    if (isEnlarged && planned.ok) labRuns.start(sweepRequests(planned.plan), documents)
  }, [])
  return (
    <>
      <p className="lab-lead">
        Vary one parameter and plot one metric. Each point is the mean over the seeds; its bar shows
        their range.
      </p>
      <SweepFields form={form} documents={documents} />
      {form.actions.length > 0 ? (
        <p className="lab-lead">
          Every run has these faults and operations: {form.actions.join(', ')}.
        </p>
      ) : null}
      {planned.ok ? (
        <Series plan={planned.plan} documents={documents} />
      ) : (
        <p className="refused" role="alert">
          {planned.sentence}
        </p>
      )}
    </>
  )
}

function Series({
  plan,
  documents,
}: {
  readonly plan: SweepPlan
  readonly documents: readonly ScenarioDocument[]
}): ReactElement {
  const { results } = useProgress()
  const requests = useMemo(() => sweepRequests(plan), [plan])
  const series = seriesOf(plan, results)
  const { parameter, metric } = plan
  const unit = metric.unit ?? unitOf(metric.name)
  const xUnit = parameter.kind === 'number' ? parameter.unit : ''
  const lines: readonly PlotLine[] = [
    {
      name: metric.label,
      points: series.flatMap(({ x, spread, run }) =>
        spread
          ? [
              {
                x: typeof x === 'number' ? x : String(x),
                spread,
                href: runLink(run, plan.seeds[0] ?? 1, documents),
                label: `${parameter.label} ${valueWords(x as number | string, xUnit)}: ${formatMean(spread, unit)}, ${formatSpread(spread)}. Open this run`,
              },
            ]
          : [],
      ),
    },
  ]
  const save = (): void =>
    download(`${plan.scenario}-${parameter.key}-${metric.name}.csv`, sweepCsv(plan, series))
  return (
    <>
      <RunBar label="Run this sweep" requests={requests} documents={documents}>
        <Button look="line" disabled={series.length === 0} onClick={save}>
          Download CSV
        </Button>
      </RunBar>
      <section className="paper curve" aria-label="Result">
        {lines[0]?.points.length === 0 ? (
          <p className="nothing">
            {series.length === 0
              ? `${plan.values.length} points, ${requests.length} runs. Nothing has been run yet.`
              : 'This metric has no numeric values in these runs. See the table.'}
          </p>
        ) : (
          <Plot
            title={`${metric.label} by ${parameter.label.toLowerCase()}, ${lines[0]?.points.length} points`}
            x={{ label: parameter.label, unit: xUnit }}
            y={{ label: metric.label, unit }}
            lines={lines}
          />
        )}
        {series.length === 0 ? null : <Points plan={plan} series={series} documents={documents} />}
      </section>
    </>
  )
}

interface PointsProps {
  readonly plan: SweepPlan
  readonly series: ReturnType<typeof seriesOf>
  readonly documents: readonly ScenarioDocument[]
}

/** Every run behind the plot, each a link. */
function Points({ plan, series, documents }: PointsProps): ReactElement {
  return (
    <div className="points-place">
      <table className="points">
        <thead>
          <tr>
            <th scope="col">{plan.parameter.label}</th>
            <th scope="col">Mean</th>
            <th scope="col">Standard deviation</th>
            {plan.seeds.map((seed) => (
              <th key={seed} scope="col">
                Seed {seed}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {series.map(({ x, spread, values, run, sentence }) => (
            <tr key={String(x)}>
              <th scope="row" className="num">
                {typeof x === 'number' ? figure(x) : String(x)}
              </th>
              {sentence === null ? (
                <>
                  <td className="num">{spread ? figure(spread.mean) : '–'}</td>
                  <td className="num">{spread ? figure(spread.sd) : '–'}</td>
                  {values.map((value, i) => {
                    const seed = plan.seeds[i] as number
                    return (
                      <td key={seed} className="num">
                        <a
                          href={runLink(run, seed, documents)}
                          aria-label={`${valueWords(value, '')}: open the run of seed ${seed} at ${x}`}
                        >
                          {valueWords(value, '')}
                        </a>
                      </td>
                    )
                  })}
                </>
              ) : (
                <td colSpan={2 + values.length}>{sentence}</td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
