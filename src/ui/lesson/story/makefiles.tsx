/** Where a program is made: the ways to another one, which are too good to lie among fifteen parameters. */

import type { ReactElement } from 'react'
import { otherProgram } from '../../../scenario/document/other-program.ts'
import { Button } from '../../drawing/controls/button.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'

export const hasMakefile = ({ document }: AppState): boolean =>
  document?.processes.some(({ program }) => program === 'make-master') ?? false

export function Makefiles(): ReactElement | null {
  const store = useAppStore()
  const document = useApp((s) => s.document)
  const turned = useApp((s) => s.inputs?.parameters)
  if (!useApp(hasMakefile) || !document) return null
  const other = otherProgram(document, turned ?? {})
  return (
    <>
      {other ? (
        <Button look="line" onClick={() => store.getState().setParameter(other.key, other.value)}>
          Make {other.label}
        </Button>
      ) : null}
      <Button look="line" onClick={() => store.getState().show('makefile')}>
        Your own makefile
      </Button>
    </>
  )
}
