// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import {
  assignment,
  brief,
  csv,
  files,
  markSampleList,
  RIGHT,
  read,
  simulator,
  TASK,
  WRONG,
  zip,
} from '../../testing/samples/class-lists.ts'
import { readOwnAnswers } from './class-list.ts'
import { markClass } from './mark.ts'
import { gradescopeResults, summaryOf } from './reports.ts'

test('attempts make one row, in the order of their numbers or times', async () => {
  const orders = {
    attempt: [2, 1],
    Timestamp: ['10/5/2026 1:00:00 PM', '10/5/2026 11:00:00 AM'],
    submitted: ['1.11.2026 9:00', '30.10.2026 9:00'],
  }
  for (const [heading, [later, earlier]] of Object.entries(orders)) {
    const list = csv(`name,id,${heading},link`, ['Al', 7, later, WRONG], ['Al', 7, earlier, RIGHT])
    expect(await markSampleList(list)).toMatchObject([
      { met: false, attempt: 2, attempts: 2, review: 'Another attempt is a solution.' },
    ])
    for (const attempt of ['first', 'best'])
      expect(await markSampleList(list, { attempt })).toMatchObject([{ met: true, attempt: 1 }])
  }
  const unclear = csv(
    'name,id,Timestamp,link',
    ['Al', 7, '3/4/2026 9:00', WRONG],
    ['Al', 7, '4/3/2026 9:00', RIGHT],
  )
  expect((await markSampleList(unclear))[0].review).toMatch('does not say which came first')
})

test('a second attempt is no copy, and the untouched task is no attempt', async () => {
  const rows = [RIGHT, RIGHT, TASK, ''].map((url) => ['Al', 7, url])
  expect(await markSampleList(csv('name,id,link', ...rows))).toMatchObject([
    { met: true, attempts: 2, identicalGroup: null, review: '', changes: '110ms:crash:C' },
  ])
})

test('what is ambiguous is flagged in its row', async () => {
  const marks = await markSampleList(
    [
      'Name,ID,Link,Comments',
      `Al,1,${RIGHT} ${WRONG},`,
      `Bo,2,,${RIGHT}`,
      `Cy,3,${RIGHT},`,
      `Di,3,${WRONG},`,
      `Ek, Ed,4,${RIGHT},`,
      `Fay,5,${TASK} ${RIGHT.slice(0, -4)},`,
    ].join('\n'),
  )
  expect(marks.map(({ verdict, review }) => `${verdict}: ${review}`)).toEqual([
    'not solved: Another link or file in this row is a solution.',
    'no link: A link in “Comments” was not marked.',
    'solved: A row with another name has the same id.',
    'not solved: A row with another name has the same id.',
    'solved: This row has 5 cells and the header 4, so its name and id may be wrong.',
    'damaged link: ',
  ])
  const twins = await markSampleList(`Al ${RIGHT}\nAl ${RIGHT}`)
  expect(twins[1]).toMatchObject({
    identicalGroup: null,
    review: expect.stringMatching('same name'),
  })
  const unread = await markSampleList({ 'al.txt': RIGHT, 'bo.pdf': '%PDF' })
  expect(brief(unread)[1]).toEqual(['bo', '', 'no link', 'The file “bo.pdf” cannot be read.'])
})

test('the question and the feedback are no answer, even if nobody has answered', async () => {
  for (const [heading, url] of [
    ['Question 1', TASK],
    ['Feedback comments', RIGHT],
  ])
    expect(
      (await markSampleList(csv(`Name,${heading},Response 1`, ['Al', url, '-'])))[0].verdict,
    ).toBe('no link')
})

test('the columns are named, and can be chosen', async () => {
  const list = csv('Name,Nick,ID,Mail,Part A,Part B', [
    'Al',
    'Ally',
    7,
    'a@example.edu',
    WRONG,
    RIGHT,
  ])
  expect(await read(list)).toMatchObject({
    source: 'Names are in “Name”. Ids are in “ID”. Links are in “Part A”.',
    notes: ['The links in “Part B” were not marked.'],
  })
  const columns = { name: ['nick', '1'], id: 'Mail', link: 'part b' }
  expect(brief(await markSampleList(list, { columns }))).toEqual([
    ['Ally Al', 'a@example.edu', 'solved', ''],
  ])
  await expect(read(list, { link: 'Part' })).rejects.toThrow(
    'Several columns match “Part”. The columns are 1 “Name”,',
  )
  await expect(read(list, { id: '7' })).rejects.toThrow('There is no column “7”')
})

test('on Gradescope, quoting the task costs nothing, and a wrong answer takes its share', async () => {
  const results = async (answer) =>
    gradescopeResults(
      await markClass(assignment, await readOwnAnswers(files({ 'a.txt': answer })), {
        simulator,
        site: '',
      }),
      10,
      '',
    )
  expect(await results(`Task: ${TASK}\nMy answer: ${RIGHT}`)).toMatchObject({
    score: 10,
    tests: [{ name: 'My answer' }],
  })
  expect((await results(`Name: Al\n${RIGHT}\n${WRONG}`)).score).toBe(5)
})

test('a scenario file answers a challenge with the faults that it adds', async () => {
  const document = libraryDocument('two-phase-commit')
  const interventions = [
    ...(document.interventions ?? []),
    { time: 110e6, action: 'crash', target: 'C' },
  ]
  const marks = await markSampleList({
    'al.json': JSON.stringify({ ...document, interventions }),
    'bo.json': JSON.stringify(document),
    'cy.py': 'x = 1',
  })
  expect(marks.map(({ met, reason }) => [met, reason])).toEqual([
    [true, expect.stringMatching('goal is reached')],
    [false, expect.stringMatching('adds no faults')],
    [false, expect.stringMatching('answered with a link')],
  ])
})

test('limits apply while reading, whatever an archive declares', async () => {
  const start = `Name,Link\nAl,${RIGHT}\n`
  await expect(read(start + 'S1,no\n'.repeat(200_000))).rejects.toThrow('more than 5,000 rows')
  await expect(read(`${start}${','.repeat(2_000_001)}x`)).rejects.toThrow('2,000,000 cells')
  const bomb = zip({ 'a.txt': new Uint8Array(4e6) })
  const copies = Object.fromEntries(Array.from({ length: 17 }, (_, i) => [`${i}.zip`, bomb]))
  await expect(read(copies)).rejects.toThrow('unpacks to more than 64 MB')
  // The entry now declares one byte.
  new DataView(bomb.buffer).setUint32(Buffer.from(bomb).lastIndexOf('PK\x01\x02') + 24, 1, true)
  await expect(read({ 'a.zip': bomb })).rejects.toThrow('damaged')
  await expect(read({ 'a.zip': bomb.subarray(0, 100) })).rejects.toThrow('damaged')
  await expect(read({ 'a.pdf': '%PDF' })).rejects.toThrow('format cannot be read')
})

test('a slow answer is flagged, also on Gradescope, and a task that passes untouched earns nothing', async () => {
  const judged = (judgement, url) =>
    markClass(
      { ...assignment, judge: async () => ({ reason: '', run: null, ...judgement }) },
      [{ name: 'Al', id: '', links: [url] }],
      { simulator, site: '' },
    )
  const slow = await judged({ met: false, isTooSlow: true, solution: 'a' }, RIGHT)
  expect(summaryOf(slow, 'last')).toBe('0 of 1 solved. 1 not marked: too slow. Review 1 row.')
  expect(gradescopeResults(slow, 10, '').output).toMatch('This score is not final')
  expect(brief(await judged({ met: true, solution: null }, TASK))).toEqual([
    ['Al', '', 'not solved', 'The task passes as it was handed out.'],
  ])
})
