/** What became of each open and store. The caches and their server state their own reasons. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  crashAfter,
  done,
  failed,
  groupBy,
  hostName,
  lastBefore,
  NONE,
  servedExchanges,
  servesCalls,
  waiting,
  wrong,
} from '../../../analysis/api.ts'
import { argsOf, versionNamer } from './cache-users.ts'

type Start = LessonRecord<'fileOpening' | 'fileSaving'>
type Commit = LessonRecord<'fileCommitted'>

/** The pictures follow file 0, and leave it unnamed. */
const ofFile = (file: number): string => (file === 0 ? '' : ` of file ${file}`)

/** The commit of each process's stores, which it may never learn of. */
function commitsOf(lesson: Lesson): ReadonlyMap<EntityId, readonly Commit[]> {
  const served = servedExchanges(lesson)
  return groupBy(lesson.records('fileCommitted'), (each) => lesson.trace.parentOf(served(each)))
}

function unfinished(
  { type, host, file }: Start,
  end: LessonRecord | undefined,
  commit: Commit | undefined,
): Fate {
  if (commit)
    return done(
      `stores v${commit.version}, unconfirmed`,
      `${commit.host} stores v${commit.version}, but ${host} is not told`,
    )
  if (end?.type !== 'note') return waiting('the server’s reply')
  return type === 'fileSaving'
    ? failed('outcome unknown', `${host} cannot tell whether its store took effect`)
    : failed('fails', `${host} cannot open ${file === 0 ? 'the file' : `file ${file}`}`)
}

/** Judges each open by the latest acknowledged store, and names the records that have made the copy what it is. */
function judgeOfOpens(
  lesson: Lesson,
  work: WorkDraft,
  commits: ReturnType<typeof commitsOf>,
): (start: Start, end: LessonRecord<'fileOpened'>) => Fate {
  const versionName = versionNamer(lesson)
  const fileKey = (record: Start | LessonRecord<'fileSaved'>): string =>
    `${argsOf(lesson, record).server} ${record.file}`
  const saves = groupBy(lesson.records('fileSaved'), fileKey)
  const crashes = groupBy(lesson.records('crash'), ({ host }) => host)
  const copyKey = ({ host, file }: { host: string; file: number }): string => `${host} ${file}`
  const beliefs = groupBy(lesson.records('believes'), copyKey)
  const uses = groupBy(lesson.records('fileOpened', 'fileSaved'), copyKey)
  const revocations = groupBy(lesson.records('promiseBroken'), ({ holder, file }) =>
    copyKey({ host: hostName(lesson.trace, holder), file }),
  )
  const unwarned = new Set<string>()
  return (start, end) => {
    const { host, file, version } = end
    const last = <T extends LessonRecord>(
      lists: ReadonlyMap<string, readonly T[]>,
      key = copyKey(end),
    ): T | undefined => lastBefore(lists.get(key), start)
    const [newest, belief, revoked] = [
      last(saves, fileKey(start)),
      last(beliefs),
      last(revocations),
    ]
    const name = `${versionName(end)}${ofFile(file)}`
    const isAsked = servesCalls(lesson.trace.nameOf(end.entity))
    const verb = isAsked ? 'opens' : 'reads'
    if (!newest || version >= newest.version) {
      const crash = last(crashes, host)
      const isErased = crash && crash.index > (last(uses)?.index ?? NONE)
      const grounds = [newest, !belief?.hasCallback && belief, isErased && crash]
      return {
        ...done(`reads v${version}`, `${host} ${verb} ${name}`),
        restsOn: grounds.flatMap((each) => (each ? each.index : [])),
      }
    }
    // A stale copy has outlived its entry in the server's table, which was dropped or lost in a crash.
    const store = lastBefore(commits.get(newest.entity), newest)
    const neglect =
      belief && revoked && revoked.index > belief.index
        ? revoked
        : belief && store && lastBefore(crashes.get(store.host), store)
    const warning = `${store?.index} ${host}`
    if (
      store &&
      neglect &&
      belief?.hasCallback &&
      neglect.index < store.index &&
      !unwarned.has(warning)
    )
      work.because(
        store,
        store.host,
        `does not warn ${host}`,
        `its table has no callback for ${host} when v${store.version} is stored`,
        { rule: 'does not warn', restsOn: [neglect], about: start.index },
      )
    unwarned.add(warning)
    return {
      ...wrong(`reads stale v${version}`, `${host} ${verb} the stale ${name}`),
      // The result of a user's call is only the text.
      harm: isAsked ? 'stale' : undefined,
      restsOn: [neglect, store].flatMap((each) => each?.index ?? []),
    }
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const versionName = versionNamer(lesson)
  const commits = commitsOf(lesson)
  const opened = judgeOfOpens(lesson, work, commits)
  const steps = lesson.records('fileOpening', 'fileSaving', 'fileOpened', 'fileSaved', 'note')
  for (const [process, own] of groupBy(steps, ({ entity }) => entity))
    for (const [i, start] of own.entries()) {
      if (start.type !== 'fileOpening' && start.type !== 'fileSaving') continue
      const { host, file, index } = start
      const end = own[i + 1] ?? crashAfter(lesson, host, index)
      const commit =
        end?.type === 'crash' ? commits.get(process)?.find((each) => each.index > index) : undefined
      if (commit)
        work.because(
          commit,
          commit.host,
          `stores v${commit.version}`,
          `${host}’s whole file has already arrived`,
          { rule: 'stores' },
        )
      let fate = unfinished(start, end, commit)
      if (end?.type === 'fileSaved')
        fate = done(`stores v${end.version}`, `${host} stores ${versionName(end)}${ofFile(file)}`)
      if (end?.type === 'fileOpened') fate = opened(start, end)
      const noun = start.type === 'fileOpening' ? 'open' : 'store'
      const last =
        fate.state === 'waiting' ? undefined : Math.max(end?.index ?? 0, commit?.index ?? 0)
      const restsOn = [
        ...(fate.restsOn ?? []),
        ...work.statedBy(process, start, end).map(({ at }) => at),
        commit,
        last,
      ]
      work.operation(start, last, host, {
        ...fate,
        label: noun + ofFile(file),
        plural: `${noun}s`,
        mayBeAsked: true,
        restsOn,
      })
    }
}
