// @slow
import { describe, expect, test } from 'vitest'
import { applyMutation } from '../../many-runs/search/mutants.ts'
import { at, session, typed } from '../../testing/shell/session.ts'

/** What each line printed. The run must report no violation. */
function outputs(actions) {
  const { commands, problems } = session(actions)
  expect(problems).toEqual([])
  return commands.map(({ output }) => output.trimEnd())
}
const instants = (from, step, count) => Array.from({ length: count }, (_, i) => from + i * step)

describe('more data than one request holds', () => {
  const files = typed(
    1,
    'mkdir d; seq 1800 | tee d/a d/b d/c > /dev/null; cp -r d e; cp -r d f; mv e f d',
  )
  const TOO_MUCH = 'Too much data in one transaction (the limit is 64 KB)'
  test.each([
    ['mv d z', `mv: ${TOO_MUCH}`],
    ['begin; mv d z; abort', `mv: ${TOO_MUCH}\naborted`],
    ['begin; mkdir z; mv d/e z; mv d/f z; mv d/? z; commit', `commit: ${TOO_MUCH}; aborted`],
    ['lpr d/[abc] d/*/?', 'lpr: Too much data in one print job (the limit is 64 KB)'],
  ])('%s names the limit, and changes nothing', (line, error) =>
    expect(outputs([files, typed(2, line), typed(3, 'echo z* d/*')])).toEqual([
      '',
      error,
      'z* d/a d/b d/c d/e d/f',
    ]),
  )
})

test('the limit counts a transaction’s bytes, and not their encoding', () => {
  const write = (names) => `seq 1821 | tee ${names} > /dev/null`
  expect(
    outputs([
      typed(1, write('a b c d e f g h')),
      typed(1, `begin; ${write('a b c d e f g i')}; commit`),
      typed(1, write('a b c d e f g h j')),
      typed(1, 'diff a i; cat h i | wc -c'),
    ]),
  ).toEqual(['', 'committed', expect.stringContaining('Too much data'), '15996'])
})

describe('a full log', () => {
  test.each([
    [1, 30],
    [1, 31],
    [3, 32],
  ])('on %i servers with %i blocks refuses writes, and serves reads', (fileServers, logBlocks) => {
    const { commands, problems } = session(
      [
        ...instants(1, 1, 20).map((time) => typed(time, `echo ${time} > a`)),
        at(25, 'reboot', 'F1'),
        typed(30, 'cat a', 'W2'),
      ],
      { fileServers },
      { mutate: (bound) => applyMutation(bound, { args: { 'file-replica': { logBlocks } } }) },
    )
    const written = commands.findIndex(({ status }) => status !== 0)
    expect(written).toBeGreaterThan(3)
    for (const { output } of commands.slice(written, -1))
      expect(output).toMatch(/^echo: No space left in a file server’s log \(F\d\)\n$/)
    expect([commands.at(-1).output, problems]).toEqual([`${written}\n`, []])
  })
})
