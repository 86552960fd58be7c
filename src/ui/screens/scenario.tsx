import type { ReactElement } from 'react'
import { Announce } from '../lesson/story/announce.tsx'
import { Announcements } from '../lesson/story/announcements.tsx'
import { RunProgress } from '../views/viewer/run-progress.tsx'
import { Lesson } from './lesson.tsx'
import { useEarlyLoading } from './use-early-loading.ts'
import { useOpeningMotion } from './use-opening-motion.ts'
import { usePrint } from './use-print.ts'

export { rehearse } from './rehearsal.tsx'

export function Scenario(): ReactElement {
  useEarlyLoading()
  usePrint()
  useOpeningMotion()
  return (
    <>
      <Lesson />
      <RunProgress />
      <Announce>
        <Announcements />
      </Announce>
    </>
  )
}
