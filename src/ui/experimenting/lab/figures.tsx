/** The tables of reference values, by category. */
import { type ReactElement, useMemo } from 'react'
import {
  CATEGORIES,
  CATEGORY_IDS,
  type Category,
  isRecalled,
  provenanceLabel,
} from '../../../analysis/wording/provenance.ts'
import { count } from '../../../base/words.ts'
import { hasTolerance, type LabRow, resultOf, rowRequests } from '../../../many-runs/lab/row.ts'
import { labRows } from '../../../many-runs/lab/rows.ts'
import type { RunResults } from '../../../many-runs/lab/run-request.ts'
import { tableRow } from '../../../many-runs/lab/table.ts'
import { tableCsv } from '../../../many-runs/lab/table-csv.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { FigureRow } from './figure-row.tsx'
import { RunBar } from './run-bar.tsx'
import { ROLE } from './table-roles.ts'
import { downloadCsv, useAutoRun, useProgress } from './use-lab.ts'

type Filter = Category | 'outside' | 'all'
const FILTERS: readonly (readonly [Filter, string])[] = [
  ['prediction', 'Predicted'],
  ['calibration', 'Calibration'],
  ['analytic', 'Analytic'],
  ['illustration', 'Invented workload'],
  ['test', 'Tests'],
  ['outside', 'Outside tolerance'],
  ['all', 'All'],
]

/** Whether a row may pass the filter. Only its runs can tell whether it is outside its tolerance. */
const isCandidate = (filter: Filter, row: LabRow): boolean =>
  filter === 'outside' ? hasTolerance(row) : filter === 'all' || filter === row.category

/** A row whose run has failed misses too. Null while it has not been run. */
function misses(row: LabRow, results: RunResults): boolean | null {
  const { verdict, judgement } = resultOf(row, results)
  return verdict === null ? null : !judgement?.inside
}

function matches(row: LabRow, words: string): boolean {
  const { figure, source, scenarioTitle, network, clock, note, tag, measure } = row
  const text = [figure, source, scenarioTitle, measure.run.scenario, network, clock, note]
    .concat(provenanceLabel(tag))
    .join(' ')
    .toLowerCase()
  return words
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

interface Choice {
  readonly filter: Filter
  readonly words: string
}

/** The address holds the filter and the search, so that Back from a run returns to them. */
function useChoice(query: string): [Choice, (choice: Choice) => void] {
  const { openLab } = useAppStore().getState()
  const params = new URLSearchParams(query)
  const filter = FILTERS.find(([id]) => id === params.get('show'))?.[0] ?? 'prediction'
  const choose = ({ filter: show, words: find }: Choice): void =>
    openLab(String(new URLSearchParams({ view: 'figures', show, ...(find && { find }) })))
  return [{ filter, words: params.get('find') ?? '' }, choose]
}

interface Props {
  readonly documents: readonly ScenarioDocument[]
  readonly query: string
}

export function Figures({ documents, query }: Props): ReactElement {
  const rows = useMemo(() => labRows(documents), [documents])
  const { results } = useProgress()
  const [{ filter, words }, choose] = useChoice(query)
  const requests = useMemo(
    () =>
      (filter === 'all' ? [] : rows.filter((row) => isCandidate(filter, row))).flatMap(rowRequests),
    [rows, filter],
  )
  useAutoRun(requests, documents)
  const candidates = rows.filter((row) => isCandidate(filter, row) && matches(row, words.trim()))
  const shown = candidates.filter((row) => filter !== 'outside' || misses(row, results))
  const unknown = candidates.filter((row) => filter === 'outside' && misses(row, results) === null)
  const save = (): void => {
    downloadCsv('one-machine-lab.csv', tableCsv(shown.map((row) => tableRow(row, results))))
  }
  return (
    <>
      <p className="lab-lead">
        Each row compares a reference value with the simulation. Values marked “recalled” are quoted
        from memory and have not been checked against the source.
      </p>
      <Filters choice={{ filter, words }} choose={choose} />
      <RunBar label="Run these" requests={candidates.flatMap(rowRequests)} documents={documents}>
        <Button look="line" onClick={save}>
          Download CSV
        </Button>
      </RunBar>
      {unknown.length > 0 ? (
        <p className="lab-lead">
          The list may be incomplete, with {count(unknown.length, 'figure')} still to be run.
        </p>
      ) : null}
      {CATEGORY_IDS.map((id) => (
        <Section key={id} category={id} rows={shown} results={results} documents={documents} />
      ))}
      {shown.length + unknown.length === 0 ? (
        <p className="nothing">No figures match. Choose All or change the search.</p>
      ) : null}
    </>
  )
}

interface FiltersProps {
  readonly choice: Choice
  readonly choose: (choice: Choice) => void
}

function Filters({ choice: { filter, words }, choose }: FiltersProps): ReactElement {
  // A new search covers every category.
  const search = (text: string): void =>
    choose({ filter: words === '' ? 'all' : filter, words: text })
  return (
    <div className="lab-filter">
      <div className="filters" role="group" aria-label="Show">
        {FILTERS.map(([id, label]) => (
          <Button
            key={label}
            look={id === filter ? 'solid' : 'line'}
            aria-pressed={id === filter}
            onClick={() => choose({ filter: id, words })}
          >
            {label}
          </Button>
        ))}
      </div>
      <label className="find">
        <span className="aside">Find a figure or a source</span>
        <input
          type="search"
          placeholder="Find a figure or a source"
          value={words}
          onChange={(event) => search(event.target.value)}
        />
      </label>
    </div>
  )
}

const HEAD = ['Figure', 'Reference', 'Simulated', 'Difference', 'Tolerance', 'Run'] as const

interface TableProps {
  readonly category: Category
  readonly rows: readonly LabRow[]
  readonly results: RunResults
  readonly documents: readonly ScenarioDocument[]
}

function Section({ category, rows, results, documents }: TableProps): ReactElement | null {
  const { title, about } = CATEGORIES[category]
  const members = rows.filter((row) => row.category === category)
  if (members.length === 0) return null
  // A value that is quoted from memory validates nothing, so it does not count as a prediction.
  const recalled = members.filter(({ tag }) => category === 'prediction' && isRecalled(tag)).length
  return (
    <section className="paper" aria-label={title}>
      <header>
        <h2>
          {title} ({members.length - recalled}
          {recalled > 0 ? `, besides ${recalled} recalled` : ''})
        </h2>
        <p>{about}</p>
      </header>
      <table className="rows" {...ROLE.table}>
        <caption className="aside">{title}</caption>
        <thead {...ROLE.rows}>
          <tr {...ROLE.row}>
            {HEAD.map((word) => (
              <th key={word} scope="col" {...ROLE.head}>
                {word}
              </th>
            ))}
          </tr>
        </thead>
        <tbody {...ROLE.rows}>
          {members.map((row) => (
            <FigureRow key={row.id} row={row} results={results} documents={documents} />
          ))}
        </tbody>
      </table>
    </section>
  )
}
