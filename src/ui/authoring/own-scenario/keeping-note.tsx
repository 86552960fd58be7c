/** Tells a scenario's author where it is kept, once it has been stored. */
import type { ReactElement } from 'react'
import { useApp } from '../../store/context.ts'
import { useKeepingSentence } from '../../store/own-work/sentences.ts'
import { SCENARIOS } from './stored-scenarios.ts'

export function KeepingNote(): ReactElement | null {
  const id = useApp((s) => s.ownScenario?.id)
  const isStored = SCENARIOS.useContents(({ entries }) => entries.some((each) => each.id === id))
  const sentence = useKeepingSentence(SCENARIOS)
  return id && isStored ? (
    <p data-fold="keeping">
      <small>{sentence}</small>
    </p>
  ) : null
}
