/** Whether each video frame is ready when it is due, and what has kept it. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { argumentsOf, count, failed, groupBy, hostName, waiting } from '../../../analysis/api.ts'

const STEPS = ['videoCaptured', 'videoDue'] as const
type Step = LessonRecord<(typeof STEPS)[number]>

/** For each frame, how many later ones are damaged before the next key frame. */
function damageAfter(frames: ReadonlyMap<number, readonly Step[]>): ReadonlyMap<number, number> {
  const counts = new Map<number, number>()
  for (const [frame, steps] of [...frames].sort(([a], [b]) => b - a)) {
    if (!steps.some((each) => each.type === 'videoCaptured' && !each.isKeyFrame)) continue
    const outcome = steps.find((each) => each.type === 'videoDue')?.outcome
    if (outcome !== 'played')
      counts.set(frame - 1, (counts.get(frame) ?? 0) + Number(outcome === 'damaged'))
  }
  return counts
}

function addFrames(lesson: Lesson, work: WorkDraft, camera: EntityId): void {
  const { trace } = lesson
  const { player } = argumentsOf(lesson, camera)
  const [source, screen] = [hostName(trace, camera), hostName(trace, trace.find(String(player)))]
  const frames = groupBy(
    lesson.records(...STEPS).filter(({ host }) => host === source || host === screen),
    ({ frame }) => frame,
  )
  const packets = groupBy(
    lesson.packets.filter(({ type, from }) => type === 'DATA' && from === camera),
    ({ field }) => field('sequence'),
  )
  const death = lesson
    .records('processDestroyed')
    .find(({ host, reason }) => host === screen && reason !== 'exit')
  const damage = damageAfter(frames)
  const lastShown =
    lesson
      .records('videoDue')
      .findLast(({ host, outcome }) => host === screen && outcome !== 'missed')?.frame ?? 0
  for (const [frame, steps] of frames) {
    const start = steps[0]?.index ?? 0
    const head = {
      label: `playout of frame ${frame}`,
      plural: 'video frames',
      isShared: true,
      durable: true,
    }
    const due = steps.find((each) => each.type === 'videoDue')
    if (!due) {
      const fate: Fate = death
        ? failed('not shown', `${screen} never shows frame ${frame}`)
        : waiting('playout')
      work.operation(start, death && Math.max(start, death.index), screen, {
        ...head,
        ...fate,
        restsOn: [death],
      })
      continue
    }
    const loss = packets
      .get(frame)
      ?.flatMap(({ arrivals }) => arrivals)
      .find(({ lost, at }) => lost && at < due.index)
    const { outcome } = due
    const act = `${outcome === 'played' ? 'plays' : outcome === 'missed' ? 'skips' : 'garbles'} frame ${frame}`
    const spoilt = outcome === 'missed' && damage.get(frame)
    work.operation(start, due, screen, {
      ...head,
      state: outcome === 'played' ? 'done' : 'failed',
      result: outcome,
      sentence:
        frame > lastShown && frames.has(frame + 1) && outcome === 'missed'
          ? `${screen} shows no video from frame ${frame} on`
          : `${screen} ${act}${spoilt ? `, and garbles ${count(spoilt, 'frame')} built on it` : ''}`,
      restsOn: [loss?.at, due],
    })
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  for (const camera of lesson
    .processes('media-camera')
    .filter((each) => !trace.nameOf(each).includes('#'))) {
    addFrames(lesson, work, camera)
  }
}
