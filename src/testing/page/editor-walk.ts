/** What an author does in the editor of a text for the system `lost-reply`, and a check that only typing changes the text. */
import { expect } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { withoutComments } from '../../scenario/text/parse.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { hasRun } from '../../ui/authoring/own-scenario/scenario-text.ts'
import { SCENARIOS, storedLink } from '../../ui/authoring/own-scenario/stored-scenarios.ts'
import { editAsText, followerOf } from '../../ui/authoring/scenario-text/editing.ts'
import { openFile } from '../../ui/site/loading/open-file.ts'
import { COMING_BACK, storedVersions } from './author-walk.ts'
import type { Action, Walk } from './teacher-walk.ts'
import { typist } from './typist.ts'

type Typist = ReturnType<typeof typist>

const textOf = ({ tab }: Walk): string => tab.state().ownScenario.text

/** For each walk, every text that its keys, its pointing or its files have made. */
const written = new WeakMap<Walk, Set<string>>()

function expectWritten(walk: Walk, text: string): void {
  expect(textOf(walk)).toBe(text)
  written.get(walk).add(text)
}

/** Presses keys that put `letters` in place of the `removed` characters before the caret. */
function expectTyped(walk: Walk, editor: Typist, press: () => void, letters: string, removed = 0) {
  const [text, caret] = [editor.text(), editor.caret()]
  press()
  expectWritten(walk, text.slice(0, caret - removed) + letters + text.slice(caret))
  expect([editor.text(), editor.caret()]).toEqual([textOf(walk), caret - removed + letters.length])
}

function type(walk: Walk, editor: Typist, letters: string): void {
  for (const letter of letters) {
    const press = () => (letter === '\n' ? editor.press('Enter') : editor.type(letter))
    expectTyped(walk, editor, press, letter)
  }
}

const endsOf = (text: string, line: RegExp): number[] =>
  [...text.matchAll(line)].map((match) => match.index + match[0].length)

/** The caret is at the end of a random line that matches `line`. */
const inEditor = (line: RegExp, work: (editor: Typist, walk: Walk) => unknown): Action => ({
  isEdit: true,
  weight: 2,
  offer: (walk) =>
    endsOf(textOf(walk), line).length > 0 &&
    (async () => {
      await walk.tab.act(() => editAsText(walk.tab.store))
      using editor = typist(walk.tab)
      editor.click(walk.pick(endsOf(textOf(walk), line)))
      await work(editor, walk)
      await resolving(walk)
    }),
})

/** A burst of keys is resolved only after a pause. Undo may lead to an unfinished line, which is refused. */
async function resolving(walk: Walk): Promise<void> {
  const { store, state, act } = walk.tab
  const isOver = async (): Promise<boolean> => {
    await act(() => undefined)
    const { text, problems } = followerOf(store).verdict.getState()
    const isRefused = text === textOf(walk) && problems.length > 0
    return isRefused || hasRun(state().ownScenario)
  }
  await expect.poll(isOver, { interval: 20, timeout: 10_000 }).toBe(true)
}

const OPERATION = /^A .*/gm

export const EDITOR_ACTIONS: Record<string, Action> = {
  ...COMING_BACK,
  'the browser’s Back': { ...COMING_BACK['the browser’s Back'], weight: 4 },
  'type a line': inEditor(OPERATION, (editor, walk) =>
    type(walk, editor, `\nA add ${walk.done.length}`),
  ),
  'correct a line': inEditor(/^A add \d+$/gm, (editor, walk) => {
    expectTyped(walk, editor, editor.backspace, '', 1)
    type(walk, editor, walk.pick(['25', '7']))
  }),
  'press Enter with a completion open': inEditor(OPERATION, async (editor, walk) => {
    const { ownScenario } = walk.tab.state()
    // A wait has no completions below a wrong line.
    const line = hasRun(ownScenario) ? walk.pick(['wait 2', 'A set 1']) : 'A set 1'
    type(walk, editor, `\n${line}`)
    expect(await editor.pause()).not.toEqual([])
    type(walk, editor, '\n')
  }),
  'type on after a pointed line has arrived': inEditor(OPERATION, async (editor, walk) => {
    const remark = `# Remark ${walk.done.length}`
    type(walk, editor, `\n${remark}`)
    await resolving(walk)
    const before = textOf(walk)
    await walk.tab.ask('A', 'Read the balance')
    await resolving(walk)
    expect(textOf(walk)).not.toBe(before)
    written.get(walk).add(textOf(walk))
    type(walk, editor, '!')
    expect(textOf(walk).split('\n')).toContain(`${remark}!`)
  }),
  'type and undo it': inEditor(OPERATION, (editor, walk) => {
    const before = textOf(walk)
    type(walk, editor, ' # Why?')
    editor.press('Mod-z')
    expect([editor.text(), textOf(walk)]).toEqual([before, before])
  }),
  Undo: inEditor(OPERATION, (editor) => editor.press('Mod-z')),
  Redo: inEditor(OPERATION, (editor) => editor.press('Mod-y')),
  'open a file twice': {
    isEdit: true,
    offer: (walk) => async () => {
      const text = `${textOf(walk)}\n# File ${walk.done.length}`
      const open = () =>
        walk.tab.finish(openFile(walk.tab.store, libraryDocument, { name: 'a.txt', text }))
      await open()
      const stored = storedVersions()
      await open()
      expectWritten(walk, text)
      expect(storedVersions()).toEqual(stored)
    },
  },
}

/** Each text on screen or in the storage is one that the author has written. A bookmark has it without its comments. */
export function onlyTypingChanges(walk: Walk): void {
  const stored = SCENARIOS.latest().entries.map(
    (each) => decodeLink(storedLink(each)).state.ownScenario.text,
  )
  if (!written.has(walk)) written.set(walk, new Set([textOf(walk), ...stored]))
  const texts = [...written.get(walk)].flatMap((text) => [text, withoutComments(text)])
  for (const text of [textOf(walk), ...stored]) expect(texts).toContain(text)
}
