/** The buttons of Share that save a scenario's figure. */

import { type ReactElement, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { download } from '../../drawing/controls/download.ts'
import type { AppState } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { tabHere } from '../../store/pictures/tab.ts'
import { failedToLoad, fileStem, finishedRun } from './files.ts'
import { useTask } from './use-task.ts'

/** The figure stands for a scenario's Diagram or Timeline. Any other picture is saved as it is on screen. */
export const hasFigure = (state: AppState): boolean =>
  state.ownScenario?.resolved !== undefined &&
  isClocked(state.mode) &&
  state.inside === null &&
  ['diagram', 'timeline'].includes(tabHere(state))

export function FigureRow(): ReactElement {
  const { getState } = useAppStore()
  const { status, start } = useTask()
  const [hasMachines, setMachines] = useState(false)
  const save = (extension: 'svg' | 'png'): void =>
    start(async () => {
      const { figureFile, toPng } = await import('./picture-file.ts').catch(failedToLoad)
      const state = getState()
      finishedRun(state)
      const svg = await figureFile(state, hasMachines)
      const name = `${fileStem(state)}.${extension}`
      download(name, extension === 'svg' ? svg : await toPng(svg))
      return `${name} was sent to your downloads.`
    })
  return (
    <div className="share-figure">
      <div className="row" role="group" aria-label="Save the figure">
        <h3>Save the figure</h3>
        <Button look="line" onClick={() => save('svg')}>
          Save as SVG
        </Button>
        <Button look="line" onClick={() => save('png')}>
          Save as PNG
        </Button>
        <label className="tickbox">
          <input
            type="checkbox"
            checked={hasMachines}
            onChange={({ target }) => setMachines(target.checked)}
          />
          With the machines
        </label>
      </div>
      <p role="status">{status}</p>
    </div>
  )
}
