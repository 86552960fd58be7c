/** The marks of a class. On a narrow screen, each row is a card. */
import type { ReactElement } from 'react'
import { ACTS, targetName } from '../../../analysis/wording/describe-intervention.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { count, shortTime } from '../../../analysis/wording/numbers.ts'
import type { Mark } from '../../../many-runs/marking/mark.ts'
import { marksCsv } from '../../../many-runs/marking/reports.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { download } from '../../drawing/controls/download.ts'
import { ROLE } from '../../experimenting/lab/table-roles.ts'
import type { Results } from './session.ts'

const VERDICTS: Readonly<Record<Mark['verdict'], string>> = {
  solved: '✓ Solved',
  'not solved': '✕ Not solved',
  'not marked: too slow': '! Not marked: too slow',
  'damaged link': '! Damaged link',
  'no link': '○ No link',
}
const HEADS = ['Verdict', 'Faults used', 'Reason', 'Changes', 'Identical solutions', 'Run']
/** Longer changes are folded. */
const OPEN_LINES_MAX = 6

/** The saved marks keep a fault in the form that the command line reads. */
function inWords(line: string): string {
  const parsed = parseIntervention(line)
  if (!parsed.ok) return line
  const { action, time, amount = 0, text } = parsed.intervention
  const words = ACTS[action](targetName(null, parsed.intervention), amount, text)
  return withoutMarks(`At ${shortTime(time)}: ${words.join(' ')}`)
}

function Changes({ text }: { readonly text: string }): ReactElement {
  const lines = text.split('\n')
  const code = <pre>{lines.map(inWords).join('\n')}</pre>
  if (lines.length <= OPEN_LINES_MAX) return code
  const [added, removed] = ['+', '-'].map(
    (sign) => lines.filter(([first]) => first === sign).length,
  )
  return (
    <details>
      <summary>
        {added || removed
          ? `${count(added ?? 0, 'line')} added, ${removed} removed`
          : count(lines.length, 'change')}
      </summary>
      {code}
    </details>
  )
}

export function MarksTable({ results }: { readonly results: Results }): ReactElement {
  const { title, marks, site, isExercise } = results
  const sizes = new Map<number | null, number>()
  for (const { identicalGroup: group } of marks) sizes.set(group, (sizes.get(group) ?? 0) + 1)
  const save = (): void =>
    download('marks.csv', new Blob([marksCsv(marks)], { type: 'text/csv;charset=utf-8' }))
  const isShown = (head?: string): boolean => !isExercise || head !== 'Faults used'
  const isCounterexample = ({ reason }: Mark): boolean => reason.startsWith('Check fails')
  const cellsOf = (mark: Mark): (ReactElement | string | number | null)[] => [
    <div key="verdict">
      <b>{VERDICTS[mark.verdict]}</b>
      {mark.attempts > 1 ? (
        <small>
          Attempt {mark.attempt} of {mark.attempts}
        </small>
      ) : null}
      {mark.definitionChanged ? <small>Definition changed</small> : null}
    </div>,
    mark.faultsUsed,
    <div key="reason">
      {mark.reason}
      {mark.review ? (
        <p className="marks-review">
          <b>Review:</b> {mark.review}
        </p>
      ) : null}
    </div>,
    mark.changes ? <Changes key="changes" text={mark.changes} /> : null,
    mark.identicalGroup && `Group ${mark.identicalGroup} (${sizes.get(mark.identicalGroup)} rows)`,
    mark.link ? (
      <a
        key="run"
        href={mark.link.slice(site.length)}
        target="_blank"
        rel="noopener"
        aria-label={`${isCounterexample(mark) ? 'Counterexample for' : 'Open the run of'} ${mark.name}`}
      >
        {isCounterexample(mark) ? 'Counterexample' : 'Open'}
      </a>
    ) : null,
  ]
  return (
    <section className="marks">
      <header>
        <h2 dir="auto">{title}</h2>
        <Button look="line" onClick={save}>
          Download CSV
        </Button>
      </header>
      <table {...ROLE.table} aria-label="Marks">
        <thead {...ROLE.rows}>
          <tr {...ROLE.row}>
            {['Name', ...HEADS.filter(isShown)].map((head) => (
              <th key={head} scope="col" {...ROLE.head}>
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody {...ROLE.rows}>
          {marks.map((mark, row) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: names may repeat, and the order is fixed
            <tr key={row} {...ROLE.row} data-verdict={mark.verdict}>
              <th scope="row" {...ROLE.name}>
                <bdi>{mark.name}</bdi>
                {mark.id && mark.id !== mark.name ? <small>{mark.id}</small> : null}
              </th>
              {cellsOf(mark).map(
                (cell, i) =>
                  isShown(HEADS[i]) && (
                    <td key={HEADS[i]} {...ROLE.cell} data-head={HEADS[i]}>
                      {cell}
                    </td>
                  ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
