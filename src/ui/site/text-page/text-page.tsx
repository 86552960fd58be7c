/** A lesson as an article that needs no script. Only the build renders it. */
import { Fragment, type ReactElement, type ReactNode } from 'react'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'
import { stepAnchor } from '../../../scenario/document/story/lesson-prose.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { ReadingList } from '../../lesson/story/reading-list.tsx'
import { linkTo } from '../../store/links/plain-links.ts'
import { pageText } from '../../store/story/page-text.ts'
import { stepHere } from '../../store/story/steps.ts'
import { Text } from '../../teaching/share/handout-text.tsx'
import type { WalkedLesson } from '../../teaching/share/walk-lesson.ts'
import { Definitions } from './definitions.tsx'
import { Figure, SITE } from './figure.tsx'
import { type Illustration, illustrationsOf } from './illustrations.ts'
import { markedLink } from './passage.ts'
import { Step } from './step.tsx'
import { type Definition, definitionsOf } from './terms.ts'

/** What a page needs of the library. */
export interface TextPageSource {
  readonly document: ScenarioDocument
  /** The entries of the glossary that apply in the lesson. */
  readonly terms: readonly GlossaryEntry[]
  /** The titles of the lessons that it names, by id. */
  readonly titles: Readonly<Record<string, string>>
  /** The id of the lesson that follows it in the contents. */
  readonly next?: string | undefined
}

type Props = TextPageSource & {
  readonly lesson: WalkedLesson
  /** For each of the students’ questions that an experiment answers, the link to that. */
  readonly experiments: ReadonlyMap<string, string>
}
/** A section without content is left out. */
type Section = readonly [anchor: string, title: string, content: ReactNode]

const hasContent = ([, , content]: Section): boolean => Boolean(content)

export function TextPage(props: Props): ReactElement {
  const { document } = props
  const before = notesBefore(props).filter(hasContent)
  const definitions = definitionsOf(document, props.terms)
  const steps = stepsAndTakeaway(props, definitions)
  const after = notesAfter(props, definitions).filter(hasContent)
  // The titles of later steps would answer the questions of earlier ones.
  const listed = [
    ...before,
    [steps[0]?.[0], 'The steps'],
    ['takeaway', 'Takeaway'],
    ...after,
  ] as const
  return (
    <article>
      <header>
        <h1>{document.title}</h1>
        <p className="asks">{document.asks}</p>
        <p>
          This page contains the answers to the lesson’s questions. To try them first,{' '}
          <a href={SITE + linkTo(document)}>run the lesson</a>.
        </p>
        <p>
          Each picture shows the moment at which its step ends. In a diagram over time, a solid
          vertical line marks that moment.
        </p>
        <details className="contents">
          <summary>On this page</summary>
          <ul>
            {listed.map(([anchor, title]) => (
              <li key={anchor}>
                <a href={`#${anchor}`}>{title}</a>
              </li>
            ))}
          </ul>
        </details>
      </header>
      {[...before, ...steps, ...after].map(([anchor, title, content]) => (
        <section key={anchor}>
          <h2 id={anchor}>
            <a href={`#${anchor}`}>{title}</a>
          </h2>
          {content}
        </section>
      ))}
      <footer>{lessonLink(props, 'Next lesson', props.next)}</footer>
    </article>
  )
}

const lessonLink = ({ titles }: Props, lead: string, id = ''): ReactNode =>
  titles[id] && (
    <p key={id}>
      {lead}: <a href={`../${id}/`}>{titles[id]}</a>
    </p>
  )

const prose = ({ lesson }: Props, text: string | undefined): ReactNode =>
  text && <Text state={lesson.start} text={text} />

function notesBefore(props: Props): Section[] {
  const { problem, prerequisites, readFirst } = props.document.notes ?? {}
  const needed = (prerequisites || readFirst) && (
    <>
      {prose(props, prerequisites)}
      {readFirst?.map((id) => lessonLink(props, 'Earlier lesson', id))}
    </>
  )
  return [
    ['problem', 'The problem', prose(props, problem)],
    ['prerequisites', 'What to know first', needed],
  ]
}

function stepsAndTakeaway(
  { lesson, document }: Props,
  definitions: readonly Definition[],
): Section[] {
  const { steps, end } = lesson
  const neededIn = ({ anchor }: Illustration): ReactElement => (
    <Definitions of={definitions.filter(({ neededAt }) => neededAt === anchor)} />
  )
  const illustrations = illustrationsOf(lesson)
  const ofSteps = steps.map(({ number, state, answer }): Section => {
    const index = illustrations.findIndex((each) => each.state === state)
    const [step, next] = illustrations.slice(index) as [Illustration, Illustration]
    const content = (
      <Step key={number} step={step} answer={answer ? next : undefined} steps={steps}>
        {neededIn(step)}
      </Step>
    )
    return [step.anchor, `${number}. ${pageText(state).title}`, content]
  })
  const last = illustrations.at(-1) as Illustration
  const { title } = pageText(end)
  const takeaway = (
    <>
      <div className="illustrated">
        <Text state={end} text={document.takeaway?.text} />
        {neededIn(last)}
        {document.takeaway?.picture ? <Figure {...last} /> : null}
      </div>
      <Text state={end} lead="In use today" text={document.takeaway?.today} />
    </>
  )
  return [
    ...ofSteps,
    [last.anchor, document.takeaway?.title ? `Takeaway: ${title}` : title, takeaway],
  ]
}

function notesAfter(props: Props, definitions: readonly Definition[]): Section[] {
  const { document, lesson, experiments } = props
  const { assumptions, questions, history, readings } = document.notes ?? {}
  const { omits, sources } = document.takeaway ?? {}
  const asked = questions?.map(({ question, answer, step, suggestion }, i) => {
    const anchor = `question-${i + 1}`
    // With a suggestion, the answer is about another run than the step's.
    const shown = !suggestion && lesson.steps.find(({ state }) => stepHere(state)?.id === step)
    return (
      <Fragment key={question}>
        <h3 id={anchor}>
          <Bold text={question} />
        </h3>
        {prose(props, answer)}
        {suggestion ? (
          <a className="run" href={SITE + markedLink(experiments.get(question) ?? '', anchor)}>
            Run this: {suggestion.label}
          </a>
        ) : null}
        {shown ? (
          <p>
            See <a href={`#${stepAnchor(step)}`}>step {shown.number}</a>.
          </p>
        ) : null}
      </Fragment>
    )
  })
  const reading = readings && <ReadingList readings={readings} />
  const model = (sources || omits) && (
    <>
      <Text state={lesson.end} lead="Sources" text={sources} />
      <Text state={lesson.end} lead="Not modelled" text={omits} />
    </>
  )
  return [
    ['assumptions', 'Assumptions', prose(props, assumptions)],
    ['questions', 'Questions that students ask', asked],
    ['terms', 'Terms', definitions.length > 0 && <Definitions of={definitions} />],
    ['history', 'History', prose(props, history)],
    ['reading', 'Further reading', reading],
    ['model', 'The model', model],
  ]
}
