/** The export buttons of Share, in a fold below the link. */

import type { ReactElement } from 'react'
import type { StudentsAddress } from '../../../sharing/links/students-link.ts'
import type { Disclosure } from '../../../sharing/links/students-steps.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { download } from '../../drawing/controls/download.ts'
import { IS_FULL_SITE, useOffline } from '../../site/loading/offline.ts'
import { useAppStore } from '../../store/context.ts'
import { titleHere } from '../../store/own-scenario.ts'
import { resolvedRunHere } from '../../store/resolved-run.ts'
import { isAssessed } from '../../store/scenario.ts'
import { iframeCode } from './addresses.ts'
import { CopyField } from './copy-field.tsx'
import { hasFigure } from './figure-row.tsx'
import { FILES, failedToLoad, fileStem } from './files.ts'
import { omittedFromFile, omittedFromPages } from './omitted-work.ts'
import { PagesRow } from './pages-row.tsx'
import { type Task, useTask } from './use-task.ts'

const saveDissector: Task = async () => {
  const { DISSECTOR, DISSECTOR_FILE } = await import('../../../sharing/export/dissector.ts').catch(
    failedToLoad,
  )
  download(DISSECTOR_FILE, new Blob([DISSECTOR], { type: 'text/x-lua' }))
  return `${DISSECTOR_FILE} was sent to your downloads. Copy it to Wireshark’s personal Lua plugins folder.`
}

interface Props {
  /** The address of the site. */
  readonly page: string
  /** The link that is shared. */
  readonly url: StudentsAddress
  readonly disclosure: Disclosure
  /** Whether the fold is open at first. */
  readonly isOpen: boolean
}

export function Exports({ page, url, disclosure, isOpen }: Props): ReactElement {
  const { getState } = useAppStore()
  const tasks = useTask()
  const { status, start } = tasks
  const isStored = useOffline((state) => state.status === 'stored')
  const button = (label: string, task: Task): ReactElement => (
    <Button look="line" onClick={() => start(task)}>
      {label}
    </Button>
  )
  const save =
    (extension: keyof typeof FILES): Task =>
    async () => {
      const name = `${fileStem(getState())}.${extension}`
      download(name, await FILES[extension](getState(), disclosure))
      return `${name} was sent to your downloads.`
    }
  const subject =
    !getState().ownScenario && getState().inputs?.interventions.some(isTyped)
      ? 'session'
      : 'scenario'
  return (
    <details className="drawer share-exports" open={isOpen}>
      <summary>Export or embed</summary>
      {hasFigure(getState()) ? null : (
        <div className="row">
          <h3>Picture</h3>
          {button('Save as SVG', save('svg'))}
          {button('Save as PNG', save('png'))}
        </div>
      )}
      <p className="share-warning">{omittedFromPages(getState())}</p>
      <PagesRow page={page} disclosure={disclosure} tasks={tasks} />
      <p className="share-warning">{omittedFromFile(getState())}</p>
      {isAssessed(getState()) ? null : (
        <div className="row">
          <h3>Scenario</h3>
          {button(`Save the ${subject} as a file`, save('json'))}
          {resolvedRunHere(getState()) ? button('Save its text', save('txt')) : null}
        </div>
      )}
      {IS_FULL_SITE ? (
        <div className="row">
          <h3>All lessons, offline</h3>
          <a className="btn line" href="one-machine.html" download>
            Download as one HTML file
          </a>
          {isStored ? <small>The download needs a connection.</small> : null}
        </div>
      ) : null}
      <div className="row">
        <h3>Whole run</h3>
        {button('Frames for Wireshark (pcapng)', save('pcapng'))}
        {button('Wireshark dissector (Lua)', saveDissector)}
        {button('Trace for Perfetto (JSON)', save('trace.json'))}
      </div>
      <CopyField
        label="The embed code"
        action="Copy embed code"
        text={iframeCode(url, getState().lecture?.title || (titleHere(getState()) ?? ''))}
      />
      {IS_FULL_SITE ? (
        <p>
          <a href="manual/docs/teachers.html#embedding" target="_blank" rel="noopener">
            How to use a lesson in a slide deck
          </a>
        </p>
      ) : null}
      <p role="status">{status}</p>
    </details>
  )
}
