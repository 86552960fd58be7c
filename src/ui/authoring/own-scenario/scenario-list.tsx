/** The scenarios that this browser keeps, the newest first. */
import { type ReactElement, useId } from 'react'
import { count } from '../../../base/words.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { withRuntime } from '../../site/loading/page-store.ts'
import { useAppStore } from '../../store/context.ts'
import { actionsOf } from '../../store/modes/replay.ts'
import { shownTitle } from '../../store/own-scenario.ts'
import { editedWords, notListed, useKeepingSentence } from '../../store/own-work/sentences.ts'
import { deleteStored, openStored } from './opening.ts'
import { SCENARIOS, type StoredScenario, storedLink } from './stored-scenarios.ts'
import './scenario-list.css'

const LINE_CHARS_MAX = 40

/** What tells a scenario apart if its title does not: its first typed line, its length and its last edit. */
function detailsOf(scenario: StoredScenario, editedAt: number | undefined): string {
  const decoded = decodeLink(storedLink(scenario), 'ourselves')
  const actions = decoded.ok ? actionsOf(decoded.state) : []
  const line = actions.find(({ text }) => text)?.text?.slice(0, LINE_CHARS_MAX)
  const length = decoded.ok ? count(actions.length, 'action') : 'Damaged'
  return [line, length, editedWords(editedAt)].filter(Boolean).join(' · ')
}

export function ScenarioList(): ReactElement | null {
  const store = useAppStore()
  const heading = useId()
  const keeping = useKeepingSentence(SCENARIOS)
  SCENARIOS.useContents()
  const { entries: scenarios, editedAt, unread } = SCENARIOS.latest()
  if (scenarios.length + unread.length === 0) return null
  return (
    <section className="own-scenarios" aria-labelledby={heading}>
      <h2 id={heading}>Your scenarios</h2>
      <ul>
        {scenarios.toReversed().map((scenario) => {
          const { id = '' } = scenario
          const namesakes = scenarios.filter((each) => shownTitle(each) === shownTitle(scenario))
          const number = namesakes.indexOf(scenario) + 1
          const title = `${shownTitle(scenario)}${number > 1 ? ` (${number})` : ''}`
          const isClear = scenario.title.trim() !== '' && namesakes.length === 1
          const details = isClear ? '' : detailsOf(scenario, editedAt[id])
          return (
            <li key={id}>
              <Button onClick={() => withRuntime(store, () => openStored(store, id))}>
                <span>
                  {title} {details ? <small>{details}</small> : null}
                </span>
              </Button>
              <Button
                aria-label={`Delete “${title}”${details && `, ${details}`}`}
                title="Delete"
                onClick={() => deleteStored(store, id)}
              >
                ×
              </Button>
            </li>
          )
        })}
      </ul>
      {scenarios.length > 0 ? <small>{keeping}</small> : null}
      {unread.length > 0 ? <small>{notListed(SCENARIOS)}</small> : null}
    </section>
  )
}
