/** The link, its QR code, and the exports. */

import { type ReactElement, useId, useMemo, useState } from 'react'
import { fitsLink, tooManyFaults } from '../../../sharing/links/interventions.ts'
import { decodeLink, encodeLink, encodeStudentsLink } from '../../../sharing/links/link.ts'
import { withoutScenarioId } from '../../../sharing/links/students-copy.ts'
import { addressAt, type StudentsAddress } from '../../../sharing/links/students-link.ts'
import { type Disclosure, WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { ShareNote } from '../../authoring/protocol/share-note.tsx'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import type { AppState } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { forHandingIn } from '../../store/links/link.ts'
import { readPreference, writePreference } from '../../store/memory.ts'
import { isAtTakeaway } from '../../store/modes/mode.ts'
import { offersTitle } from '../../store/own-scenario.ts'
import { isAuthorsChallenge } from '../../store/scenario.ts'
import { mainInputs } from '../../store/story/step-runs.ts'
import { ChallengeWarnings } from '../annotate/challenge-warnings.tsx'
import { saveStudentsLecture } from '../lecture/lecture-file.ts'
import { pageAddress, parseBase, type Reach, reachOf } from './addresses.ts'
import { Exports } from './exports.tsx'
import { FigureRow, hasFigure } from './figure-row.tsx'
import { fromStart } from './from-start.ts'
import { linkToStart } from './lecture-link.ts'
import { LinkField } from './link-field.tsx'
import { OwnCopy } from './own-copy.tsx'
import { addressOfPage } from './page-link.ts'
import { ProjectedCode } from './projected-code.tsx'
import { LARGE_QR_MAX_LENGTH, ShareCode } from './qr-code.tsx'
import { SaveButton } from './save-button.tsx'
import { emptySessionLink, isSharedAsSession, replayLink } from './session-link.ts'
import { type LinkStart, StartChoice } from './start-choice.tsx'
import { forStudents, isPrivatePage, linkOnScreen, studentsLecture } from './students-work.ts'
import { UnreadyPages } from './unready-pages.tsx'
import { cannotShare, useWhyNotShared } from './unrun-text.ts'
import '../../drawing/controls/fields.css'
import './share.css'

const LONG_LINK = 2000
const WARNINGS: Readonly<Record<Reach, string>> = {
  computer:
    'This link opens only on this computer. To share it, enter the public address of a hosted copy.',
  network: 'This link opens only on your local network.',
  public: '',
}

function lengthNote(url: string, opens: boolean, inLecture: boolean): string {
  const subject = inLecture ? 'lecture' : 'scenario'
  const advice = inLecture
    ? 'Send the students’ file instead.'
    : 'Save the scenario as a file, and send that instead.'
  if (!opens) return `This ${subject} is too large for a link that others can open. ${advice}`
  if (url.length > LONG_LINK)
    return `This link is long (${url.length} characters), and some mail programs cut such links. ${advice}`
  return url.length > LARGE_QR_MAX_LENGTH ? 'This link is too long for a QR code.' : ''
}

/** What a teacher has tried on their own or a skipped challenge is no answer to hand in, so the lecture stays. */
export const sharedState = (state: AppState): AppState =>
  isAuthorsChallenge(state) || isPrivatePage(state) ? state : forHandingIn(state)

/** The link for students. */
export function sharedLink(
  state: AppState,
  isFromStart: boolean,
  disclosure: Disclosure,
): StudentsAddress {
  const [{ document, lecture }, here] = [state, linkOnScreen(state)]
  if (!document || !here) return encodeStudentsLink(null)
  if (isFromStart && isSharedAsSession(state))
    return encodeStudentsLink(forStudents(emptySessionLink(state, here), disclosure))
  const ofLecture = isFromStart && lecture && linkToStart(studentsLecture(lecture, disclosure))
  const link = isFromStart ? fromStart(here, document, mainInputs(state, document)) : here
  return ofLecture || encodeStudentsLink(forStudents(link, disclosure))
}

export function linkToReplay(state: AppState): StudentsAddress {
  const here = linkOnScreen(state)
  return encodeStudentsLink(here && forStudents(replayLink(state, here), WITHOUT_NOTES))
}

const LATER_EDITS = 'A later edit needs a new link.'
const ONLY_THIS_PAGE =
  'The lecture is too long for a QR code, so this one opens the page on screen, and not the whole lecture.'
const CODE_OF_LECTURE = 'Each page has the code with which it was added, and no later edit of that.'
const PRIVATE_PAGE = 'Students do not get the page on screen.'
const REPLAY = `Students begin before your first action, go through the actions with Next, and can then act themselves. ${LATER_EDITS}`
const OWN_LESSON = 'your lesson, with its steps, parameters and faults'

const isOwnLesson = ({ annotation, challenge }: AppState): boolean =>
  annotation !== null && challenge === null

/** A teacher's lesson or a saved session has faults of its own, which the link keeps. */
function startContents(state: AppState): string {
  if (isSharedAsSession(state))
    return 'The link opens your machines and parameters in an empty Sandbox.'
  const held = isOwnLesson(state) ? OWN_LESSON : 'the scenario, with its parameters'
  const omitted =
    userFaults(state).length > 0
      ? ' It leaves out the faults and operations that you have added to the run on screen.'
      : ''
  return `The link holds ${held}, and opens it at its start.${omitted}`
}

function challengeContents({ annotation }: AppState): string {
  const help =
    annotation?.challenge?.purpose === 'credit'
      ? 'It is for credit, so it has neither your explanation nor Show me.'
      : 'It is for practice, so it has your explanation and Show me.'
  return `The link holds your challenge, without the faults that you have added. ${help} ${LATER_EDITS}`
}

export function linkContents(state: AppState, isFromStart: boolean, isPage: boolean): string {
  const code = state.authored && state.document?.protocol !== undefined ? `${CODE_OF_LECTURE} ` : ''
  if (state.lecture && (isFromStart || isPrivatePage(state)))
    return `${isFromStart ? '' : `${PRIVATE_PAGE} `}The link holds the lecture, and opens it at its first page. ${code}${LATER_EDITS}`
  if (isAuthorsChallenge(state))
    return `${challengeContents(state)}${state.lecture ? ' It also holds the lecture.' : ''}`
  const faults = state.inputs?.interventions ?? []
  const fits = fitsLink(faults)
  const problem = fits ? '' : `${tooManyFaults(faults)} `
  const contents =
    isFromStart || !fits
      ? startContents(state)
      : isPage
        ? 'The link opens this page of the lesson, also after the lesson has been revised.'
        : `The link holds ${isOwnLesson(state) ? OWN_LESSON : 'the scenario, its parameters and faults'}, and the instant.`
  return `${problem}${contents}${state.lecture ? ` It also holds the lecture. ${LATER_EDITS}` : ''}`
}

/** `ownLink` is the teacher's copy, or null if students get the same. A scenario's author is sent to it, and so always has it. */
function privatePartsOf(state: AppState): { ownLink: string | null; hasNotes: boolean } {
  // A scenario's id is of no use in another browser.
  const here = linkOnScreen(state)
  const own = here && encodeLink(withoutScenarioId(here))
  const [plain, noted] = [false, true].map((hasNotes) => sharedLink(state, false, { hasNotes }))
  return {
    ownLink: own === plain && !state.ownScenario?.id ? null : own,
    hasNotes: noted !== plain,
  }
}

/** A teacher who has made a scenario, previewed a lesson to its end, or edited a lecture, wants students to begin it. */
function usualStart(state: AppState): LinkStart {
  if (offersTitle(state) && state.ownScenario?.id) return 'replay'
  const hasPreviewed = isAtTakeaway(state) && state.base !== null
  return hasPreviewed || (state.lecture?.id !== undefined && !state.presenting)
    ? 'start'
    : 'instant'
}

/** The author's own copy holds the text as it is typed, and so is still offered. */
function UnrunDialog(): ReactElement {
  const state = useAppStore().getState()
  const { ownLink } = privatePartsOf(state)
  const page = pageAddress(location.href, parseBase(readPreference('public-address') ?? ''))
  return (
    <Dialog
      title={`This ${state.lecture ? 'lecture' : 'scenario'} cannot be shared or exported yet`}
      wide
    >
      <p className="share-warning" role="status">
        {useWhyNotShared()}
      </p>
      {ownLink === null ? null : <OwnCopy page={page} link={ownLink} />}
    </Dialog>
  )
}

export const ShareDialog = (): ReactElement =>
  useApp(cannotShare) ? <UnrunDialog /> : <LinkDialog />

function LinkDialog(): ReactElement {
  const { getState } = useAppStore()
  const document = useApp((s) => s.document)
  const ownScenario = useApp((s) => s.ownScenario)
  // biome-ignore lint/correctness/useExhaustiveDependencies: an edit may load after the dialog has opened
  const state = useMemo(() => sharedState(getState()), [getState, document, ownScenario])
  const [start, setStart] = useState(() => usualStart(state))
  const [disclosure, setDisclosure] = useState<Disclosure>(WITHOUT_NOTES)
  const link = useMemo(
    () =>
      start === 'replay' ? linkToReplay(state) : sharedLink(state, start === 'start', disclosure),
    [state, start, disclosure],
  )
  const { ownLink, hasNotes } = useMemo(() => privatePartsOf(state), [state])
  const decoded = useMemo(() => decodeLink(link), [link])
  const isPage = decoded.ok && decoded.state.page !== undefined
  const [base, setBase] = useState(() => readPreference('public-address') ?? '')
  const page = pageAddress(location.href, parseBase(base))
  const url = addressAt(page, link)
  const fits = fitsLink(state.inputs?.interventions ?? [])
  const [isForClass, setForClass] = useState(state.presenting)
  const { lecture } = state
  const isOnePage = state.lecture !== null && url.length > LARGE_QR_MAX_LENGTH
  const projected = isOnePage && isForClass ? addressOfPage(page, state, disclosure) : url
  // If no code can open this run, the whole dialog says why.
  if (isForClass && fits && (decoded.ok || isOnePage) && projected.length <= LARGE_QR_MAX_LENGTH)
    return (
      <ProjectedCode
        url={projected}
        warning={`${WARNINGS[reachOf(page)]} ${isOnePage ? ONLY_THIS_PAGE : ''}`.trim()}
        onMore={() => setForClass(false)}
      />
    )
  return (
    <Dialog
      title={
        state.lecture ? 'Share this lecture' : `Share this ${ownScenario ? 'scenario' : 'instant'}`
      }
      wide
    >
      {/* In Present the class sees this dialog, and the presenter's outline has the marks. */}
      {lecture?.id !== undefined && !state.presenting ? <UnreadyPages /> : null}
      {(lecture?.id || isAuthorsChallenge(state)) && !state.presenting ? (
        <ChallengeWarnings />
      ) : null}
      <div className="share-link">
        <div>
          <p>
            {start === 'replay' && fits ? REPLAY : linkContents(state, start === 'start', isPage)}
          </p>
          {document?.protocol === undefined ? null : <ShareNote document={document} />}
          <LinkField url={url} primary />
          <StartChoice state={state} start={start} onChange={setStart} />
          {hasNotes ? (
            <label className="tick">
              <input
                type="checkbox"
                checked={disclosure.hasNotes}
                onChange={({ target }) => setDisclosure({ hasNotes: target.checked })}
              />
              Give students your notes
            </label>
          ) : null}
          <BaseField value={base} onChange={setBase} />
          <p className="share-warning" role="status">
            {WARNINGS[reachOf(page)]}
          </p>
          <p>{lengthNote(url, decoded.ok, state.lecture !== null)}</p>
          {lecture && (!decoded.ok || url.length > LONG_LINK) ? (
            <SaveButton
              label="Save the students’ file"
              save={() => saveStudentsLecture(studentsLecture(lecture, disclosure))}
            />
          ) : null}
        </div>
        <ShareCode url={url} warning={WARNINGS[reachOf(page)]} />
      </div>
      {hasFigure(state) ? <FigureRow /> : null}
      {/* In Present, the lecturer has already asked for the exports. */}
      <Exports page={page} url={url} disclosure={disclosure} isOpen={state.presenting} />
      {ownLink === null ? null : <OwnCopy page={page} link={ownLink} />}
    </Dialog>
  )
}

function BaseField({
  value,
  onChange,
}: {
  readonly value: string
  readonly onChange: (value: string) => void
}): ReactElement {
  const id = useId()
  const invalid = value.trim() !== '' && parseBase(value) === null
  return (
    <>
      <label className="row">
        <span>Public address</span>
        <input
          className="link-text"
          type="url"
          placeholder="https://example.org/one-machine/"
          value={value}
          aria-invalid={invalid}
          aria-describedby={id}
          onChange={({ target }) => {
            writePreference('public-address', target.value)
            onChange(target.value)
          }}
        />
      </label>
      <p id={id} className="share-warning" role="status">
        {invalid ? 'This is not an http or https address, so it is not used.' : ''}
      </p>
    </>
  )
}
