/** The figures of a level: what each machine has of a transaction, where a message's time went, and a frame's fields. */
import { Fragment, type ReactElement } from 'react'
import type { Level, LevelTable } from '../../../analysis/inside/level.ts'
import { chipText, chipTone } from '../../../analysis/lesson/chip.ts'
import { percentages, shortTime } from '../../../analysis/wording/numbers.ts'
import { inkOf, TONES } from '../../drawing/picture/tones.ts'
import './inside.css'

export function MachineTable({ columns, rows }: LevelTable): ReactElement {
  return (
    <table className="measures level-table" aria-label="What each machine has">
      <thead>
        <tr>
          <td />
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, cells }) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {cells.map((cell, i) => (
              <td
                key={columns[i]}
                data-tone={chipTone(cell)}
                style={{ color: `var(--${inkOf(chipTone(cell))})` }}
              >
                {chipText(cell)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function TimeShares({ shares = [] }: Pick<Level, 'shares'>): ReactElement | null {
  const whole = shares.reduce((sum, { ns }) => sum + ns, 0)
  if (whole === 0) return null
  const percents = percentages(shares.map(({ ns }) => ns))
  return (
    <table className="time-shares">
      <caption>Where {shortTime(whole)} went</caption>
      <tbody>
        {shares.map(({ label, ns, tone }, i) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            <td>
              <i
                style={{
                  width: `${(100 * ns) / whole}%`,
                  background: `var(--${TONES[tone].fill})`,
                  borderColor: `var(--${TONES[tone].stroke})`,
                }}
              />
            </td>
            <td>{shortTime(ns)}</td>
            <td>{percents[i] || '< 1'} %</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function Fields({ fields }: Pick<Level, 'fields'>): ReactElement | null {
  if (!fields?.length) return null
  return (
    <details>
      <summary>The frame’s fields</summary>
      <dl className="level-fields">
        {fields.map(([label, value]) => (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
      </dl>
    </details>
  )
}
