/** The page of a machine's menu that asks for a command's arguments. It shows the line that it is going to type. */
import { type FormEvent, type ReactElement, type ReactNode, useState } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { groupsAt } from '../../../analysis/sandbox/menu-state.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { NO_NAMES, namesIn, renaming } from '../../../simulation/trace/machine-names.ts'
import {
  groupNameProblem,
  groupTextProblem,
  NAME_OF_MACHINE,
} from '../../../simulation/trace/shell-commands.ts'
import { lineProblem } from '../../../simulation/trace/terminal.ts'
import type { Anchor } from '../../drawing/controls/anchor.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Popup } from '../../drawing/controls/popup.tsx'
import type { ActionMenu } from '../../store/action-menu.ts'
import type { AppState } from '../../store/app-state.ts'
import { commandsHere } from '../../store/changes/offered-commands.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { keepArgument } from './asking.ts'
import { joinLine, readLine, sendLine, writeLine } from './command-lines.ts'
import { FORM_TITLES, possibleMembers, shellFor, typeFromMenu } from './menu-lines.ts'
import { withNewNumber } from './session-commands.ts'
import './command-form.css'

export interface Props {
  readonly menu: ActionMenu
  readonly model: LessonModel
  readonly machine: string
}

type Argument = readonly [value: string, set: (value: string) => void]

/** What the user entered last under this name, in any machine's menu. */
function useArgument(name: string, usual: string): Argument {
  const store = useAppStore()
  const value = useApp((s) => s.lastArguments[name]) ?? usual
  return [value, (word) => keepArgument(store, name, word)]
}

function TextField(props: { label: string; argument: Argument }): ReactElement {
  const [value, set] = props.argument
  return (
    <label>
      {props.label}
      <input
        className="link-text"
        value={value}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => set(target.value)}
      />
    </label>
  )
}

interface FormProps extends Props {
  readonly button: string
  readonly line: string
  /** What is missing, or what the shell would refuse. */
  readonly problem: string | false | null
  readonly children: ReactNode
}

function Form({ menu, machine, button, line, problem, children }: FormProps): ReactElement {
  const store = useAppStore()
  const refusal = problem || lineProblem(line)
  const obstacle = refusal && `${capital(refusal)}.`
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (!obstacle) typeFromMenu(store, menu, machine, { text: line })
  }
  return (
    <form onSubmit={submit} noValidate>
      {children}
      <p role="status">{obstacle}</p>
      {obstacle ? null : (
        <code>
          {shellFor(store.getState(), machine, menu.time)} $ {line}
        </code>
      )}
      <Button type="submit" look="solid" aria-disabled={!!obstacle}>
        {button}
      </Button>
    </form>
  )
}

function SendForm(props: Props): ReactElement {
  const groups = [...groupsAt(props.model, props.menu.time).keys()]
  const [last, setGroup] = useArgument('group', '')
  const group = groups.includes(last) ? last : (groups.at(-1) ?? '')
  const text = useArgument('text', 'hello')
  const [replies, setReplies] = useArgument('replies', 'all')
  return (
    <Form
      {...props}
      button="Send"
      line={sendLine(group, text[0], replies === 'all')}
      problem={text[0].trim() === '' ? 'enter a text' : groupTextProblem(text[0])}
    >
      <label>
        Group
        <select className="link-text" value={group} onChange={(e) => setGroup(e.target.value)}>
          {groups.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      </label>
      <TextField label="Text" argument={text} />
      <label>
        Wait for
        <select className="link-text" value={replies} onChange={(e) => setReplies(e.target.value)}>
          <option value="all">all replies</option>
          <option value="first">the first reply</option>
        </select>
      </label>
    </Form>
  )
}

function nameProblem({ document, inputs, run }: AppState, name: string): string | null {
  if (name === '') return 'enter the name of a group'
  // Only a machine's standard name is taken, even if it has been given another.
  const standardName = renaming(
    namesIn({ names: document?.names ?? '', ...inputs?.parameters }),
    NO_NAMES,
  )
  const machines = (run?.setup.hosts ?? []).map((host) => standardName(host.name))
  const isMachine = machines.some((each) => each.toLowerCase() === name)
  return groupNameProblem(name) ?? (isMachine ? NAME_OF_MACHINE : null)
}

function JoinForm(props: Props): ReactElement {
  const { menu, model, machine } = props
  const state = useAppStore().getState()
  const groups = groupsAt(model, menu.time)
  const [last, setGroup] = useArgument('group', [...groups.keys()].at(-1) ?? 'workers')
  const [ticked, setTicked] = useState([machine])
  const name = last.trim().toLowerCase()
  const members = groups.get(name) ?? []
  const hosts = state.run ? possibleMembers(state, state.run, menu.time) : []
  const joining = hosts.filter((host) => ticked.includes(host) && !members.includes(host))
  const toggle = (host: string): void =>
    setTicked(ticked.includes(host) ? ticked.filter((each) => each !== host) : [...ticked, host])
  return (
    <Form
      {...props}
      button="Join"
      line={joinLine(last, joining)}
      problem={
        nameProblem(state, name) ??
        (joining.length === 0 && 'tick a machine that is not yet a member')
      }
    >
      <TextField label="Group" argument={[last, setGroup]} />
      <fieldset className="machine-choices">
        <legend>Members</legend>
        {hosts.map((host) => (
          <label key={host}>
            <input
              type="checkbox"
              checked={ticked.includes(host) || members.includes(host)}
              disabled={members.includes(host)}
              onChange={() => toggle(host)}
            />
            {host}
          </label>
        ))}
      </fieldset>
    </Form>
  )
}

function FileForm(props: Props): ReactElement {
  const file = useArgument('file', 'note')
  const contents = useArgument('contents', 'hello')
  const writes = props.menu.form === 'write'
  return (
    <Form
      {...props}
      button={writes ? 'Write' : 'Read'}
      line={writes ? writeLine(file[0], contents[0]) : readLine(file[0])}
      problem={file[0].trim() === '' && 'enter the name of a file'}
    >
      <TextField label="File" argument={file} />
      {writes ? <TextField label="Contents" argument={contents} /> : null}
    </Form>
  )
}

function AuthorsCommands({ menu, machine }: Props): ReactElement {
  const store = useAppStore()
  const state = store.getState()
  return (
    <div className="acts">
      {commandsHere(state).map(({ label, text }) => (
        <button
          key={label}
          type="button"
          className="act"
          onClick={() => typeFromMenu(store, menu, machine, { text: withNewNumber(state, text) })}
        >
          {label}
        </button>
      ))}
    </div>
  )
}

const PAGES = {
  send: SendForm,
  join: JoinForm,
  write: FileForm,
  read: FileForm,
  commands: AuthorsCommands,
}

export function CommandForm({
  menu,
  model,
  machine,
  ...position
}: Props & { readonly anchor: Anchor }): ReactElement {
  const store = useAppStore()
  const { form = 'commands' } = menu
  const Page = PAGES[form]
  const title = `${machine}: ${FORM_TITLES[form]}`
  const back = (): void => store.setState({ menu: { ...menu, form: undefined } })
  return (
    <Popup
      {...position}
      label={title}
      className="action-menu command-form"
      focus={['input', '.act']}
      onKeyDown={({ key }) => key === 'Backspace' && back()}
      onClose={() => store.setState({ menu: null })}
    >
      <header>
        <p>
          <Button look="icon" aria-label="Back" aria-keyshortcuts="Backspace" onClick={back}>
            ‹
          </Button>
          <b>{title}</b>
        </p>
      </header>
      <Page {...{ menu, model, machine }} />
    </Popup>
  )
}
