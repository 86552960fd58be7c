/** The buttons that open the scenario's own plots. */
import type { ReactElement } from 'react'
import type { SweepSpec } from '../../../scenario/document/document.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'

export function Plots(): ReactElement | null {
  const store = useAppStore()
  const document = useApp((s) => s.document)
  const veiled = useApp((s) => s.hiddenFrom !== null)
  const answers = useApp((s) => s.answers)
  if (!document) return null
  const { sweeps = [], predictions } = document
  const open = predictions.filter((each) => !answers[each.id]?.revealed)
  // What a question still asks for is not shown, for whatever run.
  const isHidden = ({ metrics }: SweepSpec): boolean =>
    veiled && open.some(({ metric }) => metric && metrics.includes(metric))
  if (sweeps.length === 0) return null
  return (
    <div className="plots">
      <h3>Plots</h3>
      {sweeps.map((sweep) => (
        <Button
          key={sweep.id}
          look="line"
          disabled={isHidden(sweep)}
          onClick={() => store.getState().show(`plot:${sweep.id}`)}
        >
          Plot: {sweep.title}
        </Button>
      ))}
      {sweeps.some(isHidden) ? (
        <p className="quiet">A plot that answers the open question is hidden until you predict.</p>
      ) : null}
    </div>
  )
}
