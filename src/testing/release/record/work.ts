/** Records what the page keeps in the browser's storage. */
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { newProtocol } from '../../../scenario/document/templates/new-protocol.ts'
import { exercises, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { readProgress, rememberStep } from '../../../ui/store/progress.ts'
import { TEMPLATES } from '../../fixtures/templates.ts'

export function stubStorage(name: string): Record<string, string> {
  const items: Record<string, string> = {}
  const value = {
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, text: string) => Object.assign(items, { [key]: text }),
    removeItem: (key: string) => delete items[key],
    key: (index: number) => Object.keys(items)[index],
    get length() {
      return Object.keys(items).length
    },
  }
  Object.defineProperty(globalThis, name, { value, configurable: true })
  return items
}

export async function recordWork() {
  const [localStorage, sessionStorage] = ['localStorage', 'sessionStorage'].map(stubStorage)
  // These modules read the storage as they load.
  const { listDrafts, startDraft, useDrafts } = await import(
    '../../../ui/authoring/editor/drafts.ts'
  )
  const { keepLecture } = await import('../../../ui/teaching/lecture/stored-lecture.ts')
  const { lectureOfLinks } = await import('../../../ui/teaching/lecture/adding.ts')
  const [lesson, exercise] = [libraryDocument('paxos'), exercises[0]]
  startDraft('My protocol', newProtocol, {})
  startDraft('Unfinished “protocol”', 'class Server(Node:\n', {})
  startDraft(lesson.title, lesson.protocol, { display: lesson.protocolDisplay })
  startDraft(exercise.title, `${exercise.protocol}# An idea\n`, { exercise: exercise.exercise })
  startDraft('My scenario', TEMPLATES[0].text)
  const place = { cursor: { time: 0, ordinal: 0 }, selection: null, view: USUAL_VIEW }
  const links = [lesson, exercise].map((each) =>
    encodeLink({ inputs: defaultInputs(each), ...place }),
  )
  const added = await lectureOfLinks(links)
  if (typeof added === 'string') throw new Error(added)
  const [whole, last] = added.lessons
  const [, second, third] = lesson.story.map(({ id }) => id)
  const question = {
    text: 'Why?',
    choices: [{ text: 'So' }, { text: 'No', feedback: 'It is so.' }],
    correct: 0,
    because: '',
  }
  const words = {
    page: lesson.story[0].id,
    title: 'Mine',
    passages: ['My caption.'],
    note: 'My note.',
    question,
    checksum: 'abc123',
  }
  const divided = [
    { ...whole, from: third },
    last,
    { ...whole, before: third, skips: [second], words: [words] },
  ]
  const lecture = keepLecture({ id: 'recorded', title: 'Week 7', lessons: divided })
  const drafts = listDrafts()
  const loadable = drafts.filter(({ name }) => !name.startsWith('Unfinished')).map(({ id }) => id)
  const current = useDrafts.getState().current.id
  rememberStep('lost-reply', null)
  rememberStep(lesson.id, lesson.story[2].id)
  const progress = readProgress()
  // A copy, because the pages that are recorded later write to the same storage.
  const stored = structuredClone({ localStorage, sessionStorage })
  return [{ drafts, current, loadable, lecture, progress, ...stored }]
}
