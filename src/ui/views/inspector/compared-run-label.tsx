/** Of two runs, which one a panel speaks of: in words, with the number that the stage has over each. */
import type { ReactElement } from 'react'
import { useRunNames } from '../../lesson/story/numbers.tsx'
import type { Mark } from '../../store/app-state.ts'
import { useComparedRun } from '../../store/context.ts'

interface Props {
  /** Absent: the one that the selection is in. */
  readonly comparedRun?: 1 | 2
}

/** A step's two runs have names instead of numbers. */
export function RunNote({ comparedRun = 1 }: Pick<Mark, 'comparedRun'>): ReactElement | null {
  const name = useRunNames()[comparedRun - 1]
  if (useComparedRun() !== null || !name) return null
  return (
    <p className="inspect-note">
      This is about the {comparedRun === 1 ? 'first' : 'second'} run, “{name}”.
    </p>
  )
}

export function ComparedRunLabel({ comparedRun }: Props): ReactElement | null {
  const here = useComparedRun()
  if (here === null) return null
  return (
    <span className="of-future">
      run <i className="future-number">{comparedRun ?? here}</i>
    </span>
  )
}
