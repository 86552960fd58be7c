/** `npm run shots -- --curves`: one page with every curve and its sentences, for an author to read. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { scaleLinear } from 'd3-scale'
import type { ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { brief, valueWords } from '../../analysis/wording/numbers.ts'
import { unitOfMetric } from '../../many-runs/lab/plot-plan.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { storyParameters } from '../../scenario/document/story/story-parameters.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { curvesOf, type StepCurve } from './curves.ts'

const HEAD = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Curves</title><style>
body { font: 13px sans-serif }
article { display: inline-block; width: 300px; margin-right: 24px; vertical-align: top }
td { padding-right: 12px }
</style>`

function Plot({ parameter, points, quantity }: StepCurve): ReactElement | null {
  const measured = points.filter(({ metrics }) => typeof metrics[quantity.name] === 'number')
  if (parameter.kind !== 'number' || measured.length === 0) return null
  const results = measured.map(({ metrics }) => Number(metrics[quantity.name]))
  const x = scaleLinear([parameter.min, parameter.max], [2, 298])
  const y = scaleLinear([Math.min(0, ...results), Math.max(...results) || 1], [78, 2])
  const line = measured.map(({ value }, i) => `${x(Number(value))},${y(results[i])}`)
  return (
    <svg width="300" height="80" fill="none" role="img" aria-label={quantity.label}>
      <path d="M2 2V78H298" stroke="gray" />
      <polyline points={line.join(' ')} stroke="black" strokeWidth="2" />
    </svg>
  )
}

function Curve(curve: StepCurve): ReactElement {
  const { step, parameter, inputs, quantity, points, sentences, isFlat } = curve
  const listed = [...new Set(sentences.filter(Boolean))]
  return (
    <article>
      <h3>
        {parameter.label} → {quantity.label}
      </h3>
      <p>
        The step “{step.id}” starts at {inputs.parameters[parameter.key] ?? parameter.default}.{' '}
        {isFlat && listed.length === 0 ? <mark>It is flat, and no effect says why.</mark> : null}
      </p>
      <Plot {...curve} />
      <table>
        <tbody>
          {points.map(({ value, metrics: { [quantity.name]: result }, failures }, i) => (
            <tr key={String(value)}>
              <td>{value}</td>
              <td>
                {valueWords(
                  typeof result === 'number' ? brief(result) : result,
                  unitOfMetric(quantity),
                )}
              </td>
              <td>{failures[0]?.kind}</td>
              <td>{sentences[i] ? `(${listed.indexOf(sentences[i]) + 1})` : null}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <ol>
        {listed.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ol>
    </article>
  )
}

export function lessonSection(document: ScenarioDocument): string {
  const curves = storyParameters(document).flatMap((parameter) => curvesOf(document, parameter))
  return renderToStaticMarkup(
    <section id={document.id}>
      <h2>{document.title}</h2>
      <p>{document.takeaway?.slider?.question}</p>
      {curves.map((each) => (
        <Curve key={`${each.parameter.key} ${each.step.id}`} {...each} />
      ))}
    </section>,
  )
}

/** Simulates the named lessons, or else all. The sheet keeps the last curves of the others. Returns its path. */
export function writeSheet(ids: readonly string[], folder: string): string {
  mkdirSync(folder, { recursive: true })
  const fileOf = ({ id }: ScenarioDocument): string => join(folder, `${id}.part`)
  for (const document of library.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
    console.log(document.id)
    writeFileSync(fileOf(document), lessonSection(document))
  }
  const sections = library
    .map(fileOf)
    .filter(existsSync)
    .map((file) => readFileSync(file, 'utf8'))
  const sheet = join(folder, 'index.html')
  writeFileSync(sheet, [HEAD, ...sections].join('\n'))
  return sheet
}
