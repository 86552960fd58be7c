import type { ReactElement } from 'react'
import { Announce } from '../story/announce.tsx'
import { Announcements } from '../story/announcements.tsx'
import { RunProgress } from '../viewer/run-progress.tsx'
import { Lesson } from './lesson.tsx'
import { useEarlyLoading } from './use-early-loading.ts'
import { usePrint } from './use-print.ts'
import { useRunThis } from './use-run-this.ts'

export function Scenario(): ReactElement {
  useEarlyLoading()
  usePrint()
  useRunThis()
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
