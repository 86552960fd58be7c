/** Chooses a lesson of the library, or takes pasted links, for the outline on screen or for a new lecture. */
import { lectures } from 'virtual:library'
import { type ReactElement, useState } from 'react'
import { count } from '../../../analysis/wording/numbers.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { TextField } from '../../drawing/controls/fields.tsx'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import { lessonsOf } from '../../site/gallery/path.ts'
import { cardsOf } from '../../site/loading/library.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { addLinks } from './adding.ts'
import { pastedLinks } from './pasted-links.ts'

const PASTE_MAX = 500_000

export function AddLesson(): ReactElement {
  const store = useAppStore()
  const isNew = useApp((s) => s.screen !== 'scenario')
  const [id, setId] = useState(lectures[0]?.inClass[0] ?? '')
  const [pasted, setPasted] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const add = async (links: readonly string[], others: readonly string[] = []): Promise<void> => {
    const refusal = await addLinks(store, links)
    if (refusal !== null) return setProblem(refusal)
    if (others.length === 0) return store.getState().show(null)
    const sentence = `Added ${count(links.length, 'link')}. The rest of the text is not a link.`
    if (isNew) return store.getState().notify({ sentence })
    setPasted(others.join('\n'))
    setProblem(sentence)
  }
  const addPasted = (): Promise<void> => {
    const { links, others } = pastedLinks(pasted)
    return add(links, others)
  }
  return (
    <Dialog title={isNew ? 'Begin your lecture with a lesson' : 'Add a lesson'}>
      <div className="form">
        <div className="form-row">
          <div className="form-field">
            <label>
              <span>A lesson of the library</span>
              <select value={id} onChange={({ target }) => setId(target.value)}>
                {lectures.map((lecture) => (
                  <optgroup key={lecture.id} label={lecture.title}>
                    {cardsOf(lessonsOf(lecture)).map((card) => (
                      <option key={card.id} value={card.id}>
                        {card.title}
                      </option>
                    ))}
                  </optgroup>
                ))}
              </select>
            </label>
          </div>
          <Button look="solid" onClick={() => add(cardsOf([id]).map((card) => linkTo(card)))}>
            Add the lesson
          </Button>
        </div>
        <div className="form-row">
          <TextField
            label="Links to add"
            rows={2}
            value={pasted}
            maxLength={PASTE_MAX}
            onChange={setPasted}
          />
          <Button look="line" onClick={addPasted}>
            Add the links
          </Button>
        </div>
        {problem ? <p role="alert">{problem}</p> : null}
      </div>
    </Dialog>
  )
}
