import type { ReactElement } from 'react'
import { loadMakefile } from '../../../scenario/registry/views.ts'
import { useApp } from '../../store/context.ts'
import { DialogFailure } from '../loading/boundary.tsx'
import { part } from '../loading/part.tsx'
import { loadPlot } from '../loading/parts.ts'
import { HelpDialog } from './help.tsx'

const ShareDialog = part(
  () => import('../../teaching/share/share-dialog.tsx').then((module) => module.ShareDialog),
  null,
  <DialogFailure />,
)
const Makefile = part(
  () => loadMakefile().then((its) => its.MakefileDialog),
  null,
  <DialogFailure />,
)
const AddLesson = part(
  () => import('../../teaching/lecture/add-lesson.tsx').then((module) => module.AddLesson),
  null,
  <DialogFailure />,
)
const PlotDialog = part(() => loadPlot().then((its) => its.PlotDialog), null, <DialogFailure />)
const SweepDialog = part(() => loadPlot().then((its) => its.SweepDialog), null, <DialogFailure />)

/** The one that is open. */
export function Dialogs(): ReactElement | null {
  const dialog = useApp((s) => s.dialog)
  const isScenario = useApp((s) => s.screen === 'scenario')
  if (dialog === 'keys') return <HelpDialog />
  if (dialog === 'lecture') return <AddLesson />
  if (!isScenario || dialog === null) return null
  if (dialog === 'makefile') return <Makefile />
  if (dialog.startsWith('plot:')) return <PlotDialog id={dialog.slice('plot:'.length)} />
  if (dialog.startsWith('sweep:')) return <SweepDialog query={dialog.slice('sweep:'.length)} />
  return <ShareDialog />
}
