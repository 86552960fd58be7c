/** A makefile of the reader's own: pasted, dropped or opened, checked as it is written, and run. */
import { type KeyboardEvent, type ReactElement, useEffect, useState } from 'react'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { Button } from '../../../ui/drawing/controls/button.tsx'
import { Dialog } from '../../../ui/site/dialogs/dialog.tsx'
import { type Input, readChosen, readDropped } from '../../../ui/site/loading/read-files.ts'
import { useApp, useAppStore } from '../../../ui/store/context.ts'
import { sourceOf } from '../../../ui/store/scenario.ts'
import { hasMaster, makefileOf, withMakefile } from '../intake/own-makefile.ts'
import { draftOf, forgetDraft, keepDraft } from './makefile-draft.ts'
import { MakefileNotes } from './makefile-notes.tsx'
// Lets links carry the resulting document.
import '../../../ui/store/links/own-document.ts'
import './makefile-dialog.css'

const EXAMPLE = `program: main.o parse.o
\tcc -o $@ $^
%.o: %.c defs.h
\tcc -c $<
parse.o: MS = 9000
`

export function MakefileDialog(): ReactElement | null {
  const store = useAppStore()
  const document = useApp((s) => sourceOf(s)?.document)
  const dropped = useApp((s) => s.makefile)
  const original = (document && makefileOf(document)) || EXAMPLE
  const [text, setText] = useState(() => dropped ?? draftOf(original))
  useEffect(() => keepDraft(original, text), [original, text])
  const [sentence, say] = useState(() =>
    dropped === null || !document ? '' : sentenceOf(document, dropped),
  )
  const [over, setOver] = useState(false)
  if (!document || !hasMaster(document)) return null
  const read = (reading: Promise<Input>): void => {
    reading.then(
      (input) => {
        setText(input.text)
        say(sentenceOf(document, input.text))
      },
      (error: Error) => say(error.message),
    )
  }
  const run = (): void => {
    const load = withMakefile(document, text)
    if (!load.ok) return say(load.sentence)
    forgetDraft()
    store.getState().openRun({
      document: load.document,
      authored: true,
      inputs: defaultInputs(load.document),
    })
  }
  return (
    <Dialog title="Your own makefile" wide>
      <p id="makefile-says">
        Paste a makefile, or drop or open a file or its whole folder. With the folder,{' '}
        <code>include</code> and <code>$(wildcard)</code> work. Nothing is executed or uploaded. The
        variable MS sets a recipe’s time in milliseconds: <code>big.o: MS = 9000</code>. At the
        start of a line, Tab types a recipe’s tab.
      </p>
      <textarea
        className={over ? 'makefile-text over' : 'makefile-text'}
        aria-label="The makefile"
        aria-describedby="makefile-says"
        spellCheck={false}
        value={text}
        onChange={(event) => {
          setText(event.target.value)
          say('')
        }}
        onKeyDown={typeTab}
        onDragOver={(event) => {
          event.preventDefault()
          setOver(true)
        }}
        onDragLeave={() => setOver(false)}
        onDrop={(event) => {
          const file = event.dataTransfer.files[0]
          setOver(false)
          if (!file) return
          event.preventDefault()
          event.stopPropagation()
          read(readDropped(event.dataTransfer))
        }}
      />
      <MakefileNotes id="makefile-notes" document={document} text={text} />
      <p role="alert">{sentence}</p>
      <div className="makefile-row">
        <Button look="solid" aria-describedby="makefile-notes" onClick={run}>
          Make it
        </Button>
        {['file', 'folder'].map((kind) => (
          <label key={kind} className="btn open-file">
            Open a {kind}
            <input
              type="file"
              className="aside"
              {...(kind === 'folder' ? { webkitdirectory: '' } : {})}
              onChange={({ target }) => {
                if (target.files?.length) read(readChosen([...target.files]))
                target.value = ''
              }}
            />
          </label>
        ))}
      </div>
    </Dialog>
  )
}

/** Anywhere but at the start of a later line, and so also when it is pressed twice, Tab leaves the box. */
function typeTab(event: KeyboardEvent<HTMLTextAreaElement>): void {
  const { key, shiftKey, ctrlKey, altKey, metaKey, currentTarget } = event
  const { value, selectionStart, selectionEnd } = currentTarget
  if (key !== 'Tab' || shiftKey || ctrlKey || altKey || metaKey) return
  const isAtStart = selectionStart === selectionEnd && value[selectionStart - 1] === '\n'
  // Unlike setting the value, this command can be undone.
  if (
    isAtStart &&
    value[selectionStart] !== '\t' &&
    document.execCommand('insertText', false, '\t')
  )
    event.preventDefault()
}

/** Why this text cannot be made; empty where it can. */
function sentenceOf(document: ScenarioDocument, text: string): string {
  if (!hasMaster(document)) return ''
  const load = withMakefile(document, text)
  return load.ok ? '' : load.sentence
}
