/** Check for a JSON scenario that declares the faults it tolerates. It acts on the preview. */
import { type ReactElement, useEffect } from 'react'
import { groupDigits } from '../../../analysis/wording/numbers.ts'
import { Button } from '../../drawing/controls/button.tsx'
import type { Store } from '../../store/app-state.ts'
import { StoreContext, useApp } from '../../store/context.ts'
import { CheckBar } from '../protocol/check-bar.tsx'
import { cancelCheck, startCheck, useCheck } from '../protocol/use-check.ts'
import { preview, useChecked } from './session.ts'

export function ScriptCheck(): ReactElement {
  const openRun = useApp((s) => s.openRun)
  useEffect(() => cancelCheck, [])
  return (
    <StoreContext value={preview.store}>
      <Content openRun={openRun} />
    </StoreContext>
  )
}

function Content({ openRun }: Pick<Store, 'openRun'>): ReactElement | null {
  const document = useApp((s) => s.document)
  const isStale = useChecked((s) => s.isStale)
  const check = useCheck()
  const found = check?.found
  if (!document || isStale || !(document.tolerates?.length || document.protocol)) return null
  const failure = found?.violation ?? found?.error
  return (
    <section className="script-check" aria-label="Check">
      <CheckBar check={check} onCheck={() => startCheck(preview.store)}>
        {found ? (
          <b data-tone="bad">
            ✕ {found.violation?.says ?? found.error?.message} Found in run {groupDigits(found.run)}.
          </b>
        ) : (
          'Searches for a violation under the faults that the scenario tolerates.'
        )}
      </CheckBar>
      {found && failure ? (
        <Button
          look="line"
          onClick={() =>
            openRun({
              document,
              authored: true,
              inputs: found.inputs,
              cursor: { time: failure.time, ordinal: -1 },
            })
          }
        >
          Open this run
        </Button>
      ) : null}
    </section>
  )
}
