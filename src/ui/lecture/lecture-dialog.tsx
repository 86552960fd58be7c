/** Puts links to lessons in order, as a teacher's own lectures. */
import { type ReactElement, useRef, useState } from 'react'
import { count } from '../../analysis/wording/numbers.ts'
import { TEXT_LIMITS } from '../../document/schema/annotation-schema.ts'
import type { LectureContents } from '../../share/lecture.ts'
import { Button } from '../controls/button.tsx'
import { SelectField, TextField } from '../controls/fields.tsx'
import { MoveButtons, PickList } from '../controls/ordered-list.tsx'
import { Dialog } from '../dialogs/dialog.tsx'
import { readChosen } from '../loading/read-files.ts'
import { useAppStore } from '../store/context.ts'
import { saveLecture } from './lecture-file.ts'
import { pastedLinks } from './pasted-links.ts'
import {
  addLecture,
  addLinks,
  deleteLecture,
  editLecture,
  openLectureFile,
  selectLecture,
  useLecture,
} from './stored-lecture.ts'

const PASTE_MAX = 500_000

const complain = (problem: string | null): void => {
  if (problem !== null) useLecture.setState({ problem })
}

export function LectureDialog(): ReactElement {
  const which = useLecture(({ current, lectures }) => `${current} of ${lectures.length}`)
  return (
    <Dialog title="Your own lecture">
      <div className="form">
        <Lectures />
        <Lessons key={which} />
      </div>
    </Dialog>
  )
}

function Lectures(): ReactElement {
  const { lectures, current, contents } = useLecture()
  const [deleted, setDeleted] = useState<readonly LectureContents[]>([])
  const remove = (): void => {
    if (contents.title || contents.lessons.length > 0) setDeleted([...deleted, contents])
    deleteLecture()
  }
  const last = deleted.at(-1)
  const restore = (): void => {
    addLecture(last)
    setDeleted(deleted.slice(0, -1))
  }
  return (
    <>
      <SelectField
        label="Lectures in this browser"
        value={`${current}`}
        options={lectures.map(({ title, lessons }, i) => [
          `${i}`,
          `${title || 'Untitled'} (${count(lessons.length, 'lesson')})`,
        ])}
        onChange={(index) => selectLecture(Number(index))}
      />
      <div className="form-row">
        <Button look="line" onClick={() => addLecture()}>
          New lecture
        </Button>
        <label className="btn line open-file">
          Open a lecture file
          <input
            type="file"
            className="aside"
            onChange={({ target }) => {
              const file = target.files?.[0]
              if (file)
                readChosen([file])
                  .then(openLectureFile, (error: Error) => error.message)
                  .then(complain)
              target.value = ''
            }}
          />
        </label>
        <Button look="line" onClick={() => saveLecture(contents)}>
          Save as a file
        </Button>
        <Button look="line" onClick={remove}>
          Delete
        </Button>
      </div>
      {last ? (
        <Button onClick={restore}>Restore the lecture “{last.title || 'Untitled'}”</Button>
      ) : null}
    </>
  )
}

function Lessons(): ReactElement {
  const { getState } = useAppStore()
  const { contents, problem } = useLecture()
  const { title, lessons } = contents
  const [selected, select] = useState(lessons.length - 1)
  const index = Math.max(0, Math.min(selected, lessons.length - 1))
  const [pasted, setPasted] = useState('')
  const [removed, setRemoved] = useState<{ index: number; lesson: (typeof lessons)[number] }>()
  const field = useRef<HTMLTextAreaElement>(null)
  const add = async (): Promise<void> => {
    const { links, others } = pastedLinks(pasted)
    if (!(await addLinks(links))) return
    setPasted(others.join('\n'))
    if (others.length > 0 && useLecture.getState().problem === null)
      complain(`Added ${count(links.length, 'link')}. The text that is left above is not a link.`)
  }
  const remove = (): void => {
    field.current?.focus()
    const lesson = lessons[index]
    setRemoved(lesson && { index, lesson })
    editLecture({ lessons: lessons.toSpliced(index, 1) })
  }
  const restore = (): void => {
    field.current?.focus()
    if (removed) editLecture({ lessons: lessons.toSpliced(removed.index, 0, removed.lesson) })
    setRemoved(undefined)
  }
  const start = async (share: boolean): Promise<void> => {
    getState().show(null)
    await getState().openLecture({ title, lessons, index: 0 })
    if (share && getState().lecture?.lessons === lessons) getState().show('share')
  }
  return (
    <>
      <TextField
        label="Title"
        value={title}
        maxLength={TEXT_LIMITS.title}
        onChange={(value) => editLecture({ title: value })}
      />
      <PickList
        label="Lessons"
        titles={lessons.map((lesson) => lesson.title)}
        selected={index}
        onSelect={select}
      />
      {lessons.length > 0 ? (
        <MoveButtons
          items={lessons}
          index={index}
          onMove={(moved, to) => {
            editLecture({ lessons: moved })
            select(to)
          }}
          onRemove={remove}
        />
      ) : (
        <p>
          Paste links to lessons here, or choose “Add to your lecture” under More in any lesson.
        </p>
      )}
      {removed ? <Button onClick={restore}>Restore “{removed.lesson.title}”</Button> : null}
      <TextField
        label="Links to add"
        rows={2}
        ref={field}
        value={pasted}
        maxLength={PASTE_MAX}
        onChange={setPasted}
      />
      {problem ? <p role="alert">{problem}</p> : null}
      <div className="form-row">
        <Button look="line" onClick={add}>
          Add the links
        </Button>
        <Button look="solid" disabled={lessons.length === 0} onClick={() => start(false)}>
          Start the lecture
        </Button>
        <Button look="line" disabled={lessons.length === 0} onClick={() => start(true)}>
          Share the lecture
        </Button>
      </div>
    </>
  )
}
