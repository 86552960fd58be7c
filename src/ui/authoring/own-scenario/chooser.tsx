/** Begins a scenario from an example, or an empty one in any system. */
import { lectures } from 'virtual:library'
import { type ReactElement, useState } from 'react'
import { EXAMPLES } from '../../../scenario/examples/examples.ts'
import { parseText, systemIn } from '../../../scenario/text/parse.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import { lessonsOf } from '../../site/gallery/path.ts'
import { cardsOf } from '../../site/loading/library.ts'
import { withRuntime } from '../../site/loading/page-store.ts'
import { exampleFilm } from '../../site/thumbs/film.ts'
import { Thumb } from '../../site/thumbs/thumb.tsx'
import { useAppStore } from '../../store/context.ts'
import { emptyText, FIRST_SYSTEM, openCopy } from './beginning.ts'
import '../../drawing/controls/fields.css'
import './chooser.css'

const SYSTEMS = lectures
  .map((lecture) => ({
    title: lecture.title,
    cards: cardsOf(lessonsOf(lecture)).filter(({ hasSandbox }) => hasSandbox),
  }))
  .filter(({ cards }) => cards.length > 0)

export function ScenarioChooser({ onClose }: { readonly onClose: () => void }): ReactElement {
  const store = useAppStore()
  const [system, setSystem] = useState(FIRST_SYSTEM)
  const [opening, setOpening] = useState<AbortController>()
  const close = (): void => {
    opening?.abort()
    onClose()
  }
  const begin = (text: string): void => {
    const next = new AbortController()
    opening?.abort()
    setOpening(next)
    withRuntime(store, () =>
      openCopy(store, text, next.signal).then(() => next.signal.aborted || onClose()),
    )
  }
  return (
    <Dialog title="New scenario" onClose={close}>
      <div className="form-row empty-scenario">
        <div className="form-field">
          <label>
            <span>System</span>
            <select value={system} onChange={({ target }) => setSystem(target.value)}>
              {SYSTEMS.map(({ title, cards }) => (
                <optgroup key={title} label={title}>
                  {cards.map((card) => (
                    <option key={card.id} value={card.id}>
                      {card.title}
                    </option>
                  ))}
                </optgroup>
              ))}
            </select>
          </label>
        </div>
        <Button look="solid" onClick={() => begin(emptyText(system))}>
          Start empty
        </Button>
      </div>
      <p role="status">{opening ? 'Opening…' : 'Or start from a copy of an example:'}</p>
      <ul className="cards examples" aria-label="Examples">
        {Object.entries(EXAMPLES).map(([name, text]) => (
          <li key={name}>
            <button type="button" className="scn" onClick={() => begin(text)}>
              <Thumb id={exampleFilm(name)} />
              <span>
                <b>{parseText(text).title?.text}</b>{' '}
                <small>{cardsOf([systemIn(text) ?? ''])[0]?.title}</small>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </Dialog>
  )
}
