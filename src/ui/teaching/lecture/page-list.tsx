/** The pages of an outline under the headings of their lessons. A click on one shows it. */

import { type KeyboardEvent, type ReactElement, useEffect, useRef, useState } from 'react'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { isOnPage } from '../../store/modes/mode.ts'
import { editLecture } from './editing.ts'
import { CHECK, groupsOf, isRemovable, minutesOf, type Row, shownRows } from './outline.ts'
import { useRewording } from './outline-form.ts'
import { showRow } from './outline-here.ts'
import { describeOwnPage } from './rewording.ts'
import { moveGroup, moveRow, type RowEdit, removeGroup, removeRow, skipRow } from './row-edits.ts'
import { TypedField } from './typed-field.tsx'
import './outline.css'

interface Props {
  readonly rows: readonly Row[]
  readonly here: Row | undefined
  readonly isEditable?: boolean
  /** Whether it is a lecture that this browser keeps. */
  readonly isOwn?: boolean
  readonly onJump?: (() => void) | undefined
}

interface Command {
  readonly label: string
  readonly sign?: string
  /** As `aria-keyshortcuts` names it. */
  readonly key?: string
  readonly says: string
  readonly rows: RowEdit
  readonly after?: () => void
}

/** Beside a lecturer's own outline the page's words are fields, so there it only has to make the copy. */
const REWORD: Command = {
  label: 'Reword',
  says: 'The side column now has the page’s words as fields.',
  rows: (rows) => rows,
}

function moves(title: string, move: (direction: 1 | -1) => RowEdit): Command[] {
  return [
    {
      label: 'Move up',
      sign: '↑',
      key: 'Alt+ArrowUp',
      says: `Moved “${title}” up.`,
      rows: move(-1),
    },
    {
      label: 'Move down',
      sign: '↓',
      key: 'Alt+ArrowDown',
      says: `Moved “${title}” down.`,
      rows: move(1),
    },
  ]
}

function rowCommands(row: Row, rows: readonly Row[]): Command[] {
  const { key, title, isSkipped } = row
  const [label, done] = isSkipped ? ['Include', 'Included'] : ['Skip', 'Skipped']
  const remove = { label: 'Remove', says: `Removed “${title}”.`, rows: removeRow(key) }
  return [
    ...moves(title, (direction) => moveRow(key, direction)),
    { label, key: 'Delete', says: `${done} “${title}”.`, rows: skipRow(key, !isSkipped) },
    ...(isRemovable(row, rows) ? [remove] : []),
  ]
}

const groupCommands = ({ key, part: { title } }: Row): Command[] => [
  ...moves(title, (direction) => moveGroup(key, direction)),
  { label: 'Remove', says: `Removed the lesson “${title}”.`, rows: removeGroup(key) },
]

function useCommandKeys(commands: readonly Command[]): (event: KeyboardEvent) => void {
  const store = useAppStore()
  return (event) => {
    // A Mac laptop's Delete key sends Backspace.
    const pressed = event.key === 'Backspace' ? 'Delete' : event.key
    const command = commands.find(({ key }) => key === `${event.altKey ? 'Alt+' : ''}${pressed}`)
    if (!command || (event.target as HTMLElement).matches('input, textarea')) return
    event.preventDefault()
    editLecture(store, command)
  }
}

function Commands({
  of,
  commands,
}: {
  readonly of: string
  readonly commands: readonly Command[]
}): ReactElement {
  const store = useAppStore()
  return (
    <span className="outline-commands" role="group" aria-label={of}>
      {commands.map((command) => (
        <Button
          key={command.key ?? command.label}
          look="line"
          aria-label={command.label}
          aria-keyshortcuts={command.key}
          title={command.key && `${command.label} (${command.key.replace('Arrow', '')})`}
          onClick={() => editLecture(store, command).then(command.after)}
        >
          {command.sign ?? command.label}
        </Button>
      ))}
    </span>
  )
}

/** Students are not told what their lecturer has changed or must check. */
function remarkOn({ isSkipped, remark, hasQuestion }: Row, isOwn: boolean | undefined): string {
  if (isSkipped) return 'Skipped'
  if (isOwn) return remark
  return hasQuestion ? 'Question' : ''
}

function OwnPageFields({ row: { key, part } }: { readonly row: Row }): ReactElement {
  const store = useAppStore()
  const describe = (field: string, change: Parameters<typeof describeOwnPage>[1]): Promise<void> =>
    editLecture(store, { rows: describeOwnPage(key, change), field: `${key} ${field}`, says: '' })
  return (
    <div className="form outline-fields">
      <TypedField
        label="Name"
        value={part.title}
        maxLength={TEXT_LIMITS.title}
        onChange={(title) => describe('title', { title })}
      />
      <TypedField
        label="Note for the presenter"
        rows={2}
        value={part.note ?? ''}
        maxLength={TEXT_LIMITS.note}
        onChange={(note) => describe('note', { note })}
      />
    </div>
  )
}

function PageRow({
  row,
  rows,
  here,
  isEditable,
  isOwn,
  onJump,
}: Props & { readonly row: Row }): ReactElement {
  const store = useAppStore()
  const item = useRef<HTMLLIElement>(null)
  // In a dialog, the outline would cover the fields.
  const after = (): void => {
    useRewording.setState(onJump !== undefined, true)
    onJump?.()
    // A Sandbox or an experiment has the side column, so the page itself must open.
    if (!isOnPage(store.getState())) void showRow(store, row)
  }
  const hasFields = isOwn && !onJump
  const commands = isEditable
    ? [...(hasFields || !row.page ? [] : [{ ...REWORD, after }]), ...rowCommands(row, rows)]
    : []
  const isHere = row === here
  const place = rows.indexOf(row)
  useEffect(() => {
    if (isHere && place >= 0) item.current?.scrollIntoView({ block: 'nearest' })
  }, [isHere, place])
  const jump = (): void => {
    onJump?.()
    showRow(store, row)
  }
  return (
    <li
      ref={item}
      className="outline-page"
      data-here={isHere}
      data-skipped={row.isSkipped}
      onKeyDown={useCommandKeys(commands)}
    >
      <button type="button" className="outline-row" aria-current={isHere && 'page'} onClick={jump}>
        <span className="num">{shownRows(rows).indexOf(row) + 1 || ''}</span>{' '}
        <span className="outline-title">{row.title}</span> <small>{remarkOn(row, isOwn)}</small>
      </button>
      {row.problem ? <p className="outline-problem">{row.problem}</p> : null}
      {/* A page that cannot be opened can never be the selected one. */}
      {isEditable && (isHere || !row.opening) ? (
        <Commands of={`The page “${row.title}”`} commands={commands} />
      ) : null}
      {isEditable && isOwn && isHere && row.page === null ? <OwnPageFields row={row} /> : null}
    </li>
  )
}

interface HeadingProps {
  readonly group: readonly Row[]
  readonly isOpen: boolean
  readonly isEditable: boolean
  readonly onToggle: () => void
}

function Heading({ group, isOpen, isEditable, onToggle }: HeadingProps): ReactElement {
  const first = group[0] as Row
  const commands = isEditable ? groupCommands(first) : []
  const minutes = minutesOf(group)
  return (
    <li className="outline-lesson" onKeyDown={useCommandKeys(commands)}>
      <button type="button" className="outline-row" aria-expanded={isOpen} onClick={onToggle}>
        <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span> <b>{first.part.title}</b>{' '}
        <small>{shownRows(group).length > 0 ? `${minutes} min` : 'Skipped'}</small>
      </button>
      {isEditable && isOpen ? (
        <Commands of={`The lesson “${first.part.title}”`} commands={commands} />
      ) : null}
    </li>
  )
}

export function PageList(props: Props): ReactElement {
  const { rows, here, isOwn, isEditable = false } = props
  /** The headings that the user has opened or closed. Otherwise only the lesson on screen is open. */
  const [chosen, setChosen] = useState<Readonly<Record<string, boolean>>>({})
  // A lecture without an id has been shared, and its readers are not shown what it leaves out.
  const isShared = useApp(({ lecture }) => lecture !== null && lecture.id === undefined)
  const groups = groupsOf(rows)
    .map((group) => group.filter((row) => !isShared || !row.isSkipped || row === here))
    .filter((group) => group.length > 0)
  // The list is flat, so that a row keeps the focus when it moves into another lesson.
  const items = groups.flatMap((group) => {
    const pages = group.map((row) => <PageRow key={row.key} {...props} row={row} />)
    const [first] = group as [Row]
    if (first.page === null) return pages
    const name = `heading ${first.key}`
    const hasPage = here !== undefined && group.includes(here)
    const isOpen =
      chosen[`${name} ${hasPage}`] ??
      (hasPage || group.some((row) => row.problem || (isOwn && row.remark === CHECK)))
    const onToggle = (): void => setChosen({ ...chosen, [`${name} ${hasPage}`]: !isOpen })
    const heading = { group, isOpen, isEditable: isEditable && groups.length > 1, onToggle }
    return [<Heading key={name} {...heading} />, ...(isOpen ? pages : [])]
  })
  return (
    <ul className="outline-list" aria-label="Pages">
      {items}
    </ul>
  )
}
