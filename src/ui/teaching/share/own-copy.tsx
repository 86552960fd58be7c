/** The teacher's copy in Share: a link, and for a lecture or a scenario a file, that hold everything. */

import type { ReactElement } from 'react'
import { decodeLink } from '../../../sharing/links/link.ts'
import { download } from '../../drawing/controls/download.ts'
import { useAppStore } from '../../store/context.ts'
import { saveLecture } from '../lecture/lecture-file.ts'
import { CopyField } from './copy-field.tsx'
import { fileStem, scenarioText, textFile } from './files.ts'
import { SaveButton } from './save-button.tsx'

interface Props {
  /** The address of the site. */
  readonly page: string
  readonly link: string
}

export function OwnCopy({ page, link }: Props): ReactElement {
  const state = useAppStore().getState()
  const { lecture, ownScenario } = state
  const saveText = (): string => {
    const text = ownScenario?.text
    const name = `${fileStem(state)}-own-copy.${text === undefined ? 'json' : 'txt'}`
    download(name, textFile(text ?? scenarioText(state)))
    return name
  }
  const save = lecture ? () => saveLecture(lecture) : ownScenario && saveText
  return (
    <details className="drawer share-exports">
      <summary>Your own copy, not for students</summary>
      <p>It holds everything that you have written, and lets you go on in another browser.</p>
      {decodeLink(link).ok ? (
        <CopyField label="Your own link" action="Copy your own link" text={page + link} />
      ) : (
        <p>It is too large for a link.</p>
      )}
      {save ? <SaveButton label="Save your own copy" save={save} /> : null}
    </details>
  )
}
