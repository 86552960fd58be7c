/** Records scenarios that are written as text, in every form in which the page keeps them or gives them away. */
import { encodeLink } from '../../../sharing/links/link.ts'
import { withoutScenarioId } from '../../../sharing/links/students-copy.ts'
import { WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { lectureText } from '../../../ui/teaching/lecture/lecture-file.ts'
import { linkOnScreen } from '../../../ui/teaching/share/students-work.ts'
import { scenarioTab } from '../../page/scenario-author.ts'
import { outlineOf } from '../lecture-facts.ts'
import { pagesOf, printedFor, textFactsOf } from '../text-facts.ts'
import { STORED_TEXTS, TEXTS, UNFINISHED } from './sample-texts.ts'
import { stubStorage } from './work.ts'

type Tab = ReturnType<typeof scenarioTab>

/** Writes a text in an empty browser, and returns what its author keeps. */
async function write(text: string, added = '') {
  const [localStorage, sessionStorage] = ['localStorage', 'sessionStorage'].map(stubStorage)
  const { editText } = await import('../../../ui/authoring/scenario-text/editing.ts')
  const tab = scenarioTab({ plays: false })
  const { store, state, act } = tab
  await tab.write(text)
  if (added) await act(() => editText(store, text + added))
  const facts = textFactsOf(state())
  const kept = {
    name: facts.title || 'Untitled',
    system: state().document.id,
    text: text + added,
    facts,
    id: state().ownScenario.id,
    ...structuredClone({ localStorage, sessionStorage }),
    ownLinks: {
      address: linkOf(state()),
      copy: encodeLink(withoutScenarioId(linkOnScreen(state()))),
    },
  }
  return { tab, kept }
}

async function studentsLinksOf({ state }: Tab) {
  const { linkToReplay, sharedLink } = await import('../../../ui/teaching/share/share-dialog.tsx')
  return {
    text: state().ownScenario.resolved.text,
    links: { instant: sharedLink(state(), false, WITHOUT_NOTES), replay: linkToReplay(state()) },
    withoutActions: sharedLink(state(), true, WITHOUT_NOTES),
  }
}

/** The author's own copy is the text itself. */
async function filesOf({ state }: Tab) {
  const { FILES } = await import('../../../ui/teaching/share/files.ts')
  return {
    json: await (await FILES.json(state())).text(),
    txt: await (await FILES.txt(state())).text(),
    printed: await printedFor(state().ownScenario.text),
  }
}

async function lectureOf({ store, state, finish }: Tab) {
  // These modules read the storage as they load.
  const { addToCurrentLecture } = await import('../../../ui/teaching/lecture/adding.ts')
  const { storedLectures } = await import('../../../ui/teaching/lecture/stored-lecture.ts')
  const { sharedLink } = await import('../../../ui/teaching/share/share-dialog.tsx')
  await finish(addToCurrentLecture(store))
  const [lecture] = storedLectures()
  const [link, rows] = [sharedLink(state(), true, WITHOUT_NOTES), await outlineOf(lecture)]
  const pages = await pagesOf(link, rows.length)
  return { link, file: lectureText(lecture), rows, pages }
}

export async function recordTexts(): Promise<object[]> {
  const recorded = []
  for (const text of TEXTS) {
    const { tab, kept } = await write(text)
    const absent = tab.state().ownScenario.resolved.main.lines.find(({ missing }) => missing)
    if (absent) throw new Error(`A line of “${kept.name}” does not occur. ${absent.missing}`)
    const [students, files] = [await studentsLinksOf(tab), await filesOf(tab)]
    recorded.push({ ...kept, students, files, lecture: await lectureOf(tab) })
  }
  for (const text of STORED_TEXTS) {
    const { tab, kept } = await write(text)
    recorded.push({ ...kept, students: await studentsLinksOf(tab) })
  }
  return [...recorded, (await write(UNFINISHED.text, UNFINISHED.added)).kept]
}
