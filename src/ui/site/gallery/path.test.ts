import { lectures } from 'virtual:library'
import { afterEach, expect, test } from 'vitest'
import { LEAD } from '../thumbs/film.ts'
import { lessonsOf, nextLesson, placeInPath, selectPath } from './path.ts'

afterEach(() => selectPath(null))

test('a lecture runs from its first lesson through those for after class, and ends', () => {
  selectPath('recovery')
  expect(placeInPath('half-done-work')?.index).toBe(0)
  expect(nextLesson('intentions-list')?.id).toBe('file-server-cache')
  expect(placeInPath('file-server-cache')).toEqual({
    title: 'Crash recovery',
    index: 3,
    length: 4,
    isAfterClass: true,
  })
  expect(nextLesson('file-server-cache')).toBeNull()
})

test('the short course leads from the gallery’s first card through twelve lessons of the library, and ends', () => {
  selectPath('short-course')
  const visited = [LEAD.lesson]
  for (let i = 0; i < 12; i++) visited.push(nextLesson(visited[i])?.id)
  expect(visited).toEqual([
    ...['whole-system', 'ethernet-collision', 'lost-reply', 'first-reply', 'ordered-multicast'],
    ...['stale-cache', 'stable-storage', 'two-phase-commit', 'lamport-clocks', 'paxos'],
    ...['raft-election', 'raft-log', undefined],
  ])
  expect(placeInPath('paxos')).toMatchObject({ title: 'A short course', index: 9, length: 12 })
})

test('without a path, Next lesson visits every lesson once, and ends', () => {
  const lessons = lectures.flatMap(lessonsOf)
  expect(lessons.map((id) => nextLesson(id)?.id)).toEqual([...lessons.slice(1), undefined])
})

test.each([null, 'recovery', 'unknown'])(
  'outside the path (%s) one lecture leads to the next',
  (path) => {
    selectPath(path)
    expect(placeInPath('hosted-or-bare')).toBeNull()
    expect(nextLesson('hosted-or-bare')?.id).toBe('ethernet-collision')
    expect(nextLesson('my-own-scenario')).toBeNull()
  },
)
