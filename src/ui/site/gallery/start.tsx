/** The ways in: the short course, the lesson that was read last, the user's scenarios and the lectures. */
import { lectures } from 'virtual:library'
import type { ReactElement } from 'react'
import { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'
import { NewScenarioButton, OwnScenarios } from '../../authoring/own-scenario/gallery-parts.tsx'
import { courseLink, linkToStep } from '../../store/links/plain-links.ts'
import type { LessonProgress } from '../../store/progress.ts'
import { cardsOf } from '../loading/library.ts'
import { CourseLink } from './course-link.tsx'
import { courseLessons, isOfCourse, placeToContinue } from './course-places.ts'
import { LectureLink } from './lecture.tsx'
import { ClearProgress, useProgress } from './progress.tsx'

export function StartButtons(): ReactElement {
  const all = useProgress((state) => state.all).filter(({ lesson }) => cardsOf([lesson])[0])
  const finished = all.filter((each) => isOfCourse(each) && each.isFinished).length
  const { length } = courseLessons
  return (
    <>
      <div className="start">
        <Continue all={all} />
        <NewScenarioButton />
      </div>
      <div className="start-links">
        <CourseLink to={courseLink()}>
          {finished > 0
            ? `You have finished ${finished} of the course’s ${length} lessons`
            : `The course has ${length} lessons, and takes about ${SHORT_COURSE.hours} hours`}
        </CourseLink>
        {all.length > 0 ? <ClearProgress /> : null}
      </div>
      <OwnScenarios />
    </>
  )
}

/** If an unfinished lesson outside the course was read last, the way back to it comes before the course. */
function Continue({ all }: { readonly all: readonly LessonProgress[] }): ReactElement {
  const last = all.find((each) => each.step || isOfCourse(each))
  const [other] = cardsOf(last && !isOfCourse(last) ? [last.lesson] : [])
  const { lesson, link } = placeToContinue(all)
  const onward = other ? 'Continue the course' : `Continue: ${lesson?.title}`
  const label = all.some(isOfCourse) ? onward : 'Start the course'
  return (
    <>
      {other && last?.step ? (
        <a className="btn solid" href={linkToStep(other, last.step)}>
          Continue: {other.title}
        </a>
      ) : null}
      <CourseLink className={other ? 'btn line' : 'btn solid'} to={link}>
        {lesson ? label : 'Review the course'}
      </CourseLink>
    </>
  )
}

export function LectureList(): ReactElement {
  return (
    <nav className="lecture-list" aria-label="All lectures">
      <h2>Or choose a lecture</h2>
      <ol>
        {lectures.map(({ id, title }) => (
          <li key={id}>
            <LectureLink id={id}>{title}</LectureLink>
          </li>
        ))}
      </ol>
    </nav>
  )
}
