/** The course's last page. Its takeaways, practice and challenges are the library's own. */
import type { ReactElement } from 'react'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { sceneInputs, scenesOf } from '../../../scenario/document/story/scenes.ts'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { courseLessons } from '../../site/gallery/course-places.ts'
import { leaveBy, useRestoredPosition } from '../../site/gallery/state.ts'
import { findScenario } from '../../site/loading/library.ts'
import { useAppStore } from '../../store/context.ts'
import { linkTo, linkToPractice, linkToSandbox } from '../../store/links/plain-links.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { CoursePage, Foot } from './page.tsx'
import { CONCLUSION, THINGS_TO_TRY, type ThingToTry } from './thread.ts'

export async function loadEnding(): Promise<() => ReactElement> {
  const documents = await Promise.all(courseLessons.map(({ id }) => findScenario(id)))
  const [system, last] = [documents[0], courseLessons.at(-1)]
  if (!system || !last) throw new Error('The library lacks the lessons of the course.')
  // biome-ignore lint/correctness/noComponentHookFactories: it is made once, when its data has loaded
  return function Ending(): ReactElement {
    useRestoredPosition()
    return (
      <CoursePage place="all twelve lessons" title="The end of the course">
        {CONCLUSION.map((paragraph) => (
          <p key={paragraph}>{paragraph}</p>
        ))}
        <h2>Three things to try</h2>
        <p>
          You can now explain what the system of lesson 1 does when it breaks. Predict each result,
          and then run it in the Sandbox. Your browser’s Back button returns here.
        </p>
        <ol className="course-items">
          {THINGS_TO_TRY.map((thing) => (
            <Trial key={thing.scene} thing={thing} document={system} />
          ))}
        </ol>
        <h2>The twelve takeaways</h2>
        <ol className="course-items">
          {courseLessons.map((lesson, i) => (
            <Recap key={lesson.id} lesson={lesson} text={documents[i]?.takeaway?.text ?? ''} />
          ))}
        </ol>
        <Foot previous={last}>
          <a className="btn solid" href={linkToSandbox(system)}>
            Open the Sandbox
          </a>
        </Foot>
      </CoursePage>
    )
  }
}

function Trial({
  thing,
  document,
}: {
  readonly thing: ThingToTry
  readonly document: ScenarioDocument
}): ReactElement {
  const store = useAppStore()
  const run = (button: HTMLElement): void => {
    const scene = scenesOf(document).find(({ label }) => label === thing.scene)
    if (!scene) return
    leaveBy(button)
    store.getState().openRun({ document, authored: false, inputs: sceneInputs(document, scene) })
    whenReady(store, () => store.getState().applySuggestion(scene))
  }
  const id = thing.scene.replaceAll(' ', '-')
  return (
    <li>
      <p id={id}>{thing.question}</p>
      <Button
        look="line"
        id={`run-${id}`}
        aria-describedby={id}
        onClick={(event) => run(event.currentTarget)}
      >
        Run this
      </Button>
      <details>
        <summary>The answer</summary>
        <p>{thing.answer}</p>
      </details>
    </li>
  )
}

function Recap({
  lesson,
  text,
}: {
  readonly lesson: GalleryEntry
  readonly text: string
}): ReactElement {
  const link = (href: string, label: string): ReactElement => (
    <a key={href} id={href} href={href} onClick={(event) => leaveBy(event.currentTarget)}>
      {label}
    </a>
  )
  return (
    <li>
      <h3>{link(linkTo(lesson), lesson.title)}</h3>
      <p>
        <Bold text={text} />
      </p>
      {lesson.hasPractice ? link(linkToPractice(lesson), `Practise: ${lesson.title}`) : null}
      {lesson.challenges?.map((each) => link(linkTo(lesson, each), `Challenge: ${each.goal}`))}
    </li>
  )
}
