// @slow
import { describe, expect, test } from 'vitest'
import { drawSession, isAbortForgotten, judge } from '../../testing/shell/oracle.ts'
import { at, session, typed } from '../../testing/shell/session.ts'

/** What each line printed. The run must report no violation, and no limit but the one given. */
function outputs(faults, parameters = {}, limit = undefined) {
  const { commands, problems, summary } = session(faults.flat(), parameters)
  expect(problems).toEqual([])
  expect([...new Set(summary.limits?.map((each) => each.limit))]).toEqual(limit ? [limit] : [])
  return commands.map(({ output }) => output.trimEnd())
}
const instants = (from, step, count) => Array.from({ length: count }, (_, i) => from + i * step)
const disk = (seconds, action, host, amount = 0) => at(seconds, action, `${host}/disk`, { amount })
const cut = (from, to, amount) => [at(from, 'cut', 'cable', { amount }), at(to, 'heal', 'cable')]
const pause = (from, host, seconds) => at(from, 'pause', host, { amount: seconds * 1e6 })
const SERVERS = ['F1', 'F2', 'F3']

describe('a damaged log on the workstation', () => {
  test.each([
    ['tear', () => disk(1.5, 'tear', 'W1')],
    ['decay', (time) => disk(time, 'decay', 'W1')],
    ['replace', (time) => disk(time, 'replace', 'W1')],
  ])('%s does not split a move between sites', (_, damage) => {
    const places = instants(2.12, 0.02, 9).map((time) => {
      const shown = outputs(
        [
          typed(1, 'ls /remote'),
          typed(2, 'mv main.c /remote'),
          damage(time),
          at(time, 'reboot', 'W1'),
          typed(9, 'echo m*.c /remote/m*.c', 'W2'),
        ],
        { remoteServers: 3 },
      )
      return shown.at(-1)
    })
    expect([...new Set(places)]).toEqual(['main.c /remote/m*.c', 'm*.c /remote/main.c'])
  })
  test('a write that was reported as committed stays', () => {
    const shown = instants(1.105, 0.01, 5).map((time) =>
      outputs([
        disk(0.5, 'tear', 'W1'),
        typed(1, 'begin; echo one > a; commit'),
        at(time, 'reboot', 'W1'),
        at(5, 'crash', 'F1'),
        typed(9, 'cat a', 'W2'),
      ]),
    )
    expect(shown).toContainEqual(['committed', 'one'])
    for (const [first, second] of shown) if (first) expect(second).toBe('one')
  })
  test('a write that was reported as failed never appears', () => {
    for (const time of instants(1.06, 0.005, 10)) {
      const [first, second] = outputs([
        typed(1, 'echo one > a'),
        cut(time, 20, 15),
        disk(19, 'replace', 'W1'),
        at(19, 'reboot', 'W1'),
        typed(25, 'cat a', 'W2'),
      ])
      if (!first.includes('unknown')) expect(second === 'one').toBe(first === '')
    }
  })
  test('writes name the failed disk, and work again on a new one', () =>
    expect(
      outputs([
        disk(1, 'wreck', 'W1'),
        typed(2, 'echo one > a'),
        at(3, 'reboot', 'W1'),
        typed(4, 'echo one > a'),
        disk(5, 'replace', 'W1'),
        typed(6, 'echo two > a; cat a'),
        at(7, 'reboot', 'W1'),
        typed(8, 'echo three > a; cat a'),
      ]),
    ).toEqual([
      ...Array(2).fill('echo: Input/output error (W1 cannot write its log)'),
      'two',
      'three',
    ]))
})

describe('a damaged log on a file server', () => {
  test('a replaced disk is filled again, and then stands in for another server', () =>
    expect(
      outputs([
        typed(1, 'echo one > a; rm util.c'),
        at(2, 'crash', 'F1'),
        disk(3, 'replace', 'F1'),
        at(4, 'reboot', 'F1'),
        typed(6, 'where main.c a'),
        at(7, 'crash', 'F2'),
        at(7, 'reboot', 'F1'),
        typed(9, 'echo two >> a; cat a; echo u*.c'),
      ]).slice(1),
    ).toEqual(['/src/main.c: F1 v1, F2 v1, F3 v1\n/src/a: F1 v1, F2 v1, F3 v1', 'one\ntwo\nu*.c']))
  test('a wrecked disk that is replaced needs no reboot', () =>
    expect(
      outputs([
        disk(1, 'wreck', 'F1'),
        at(1, 'reboot', 'F1'),
        typed(2, 'echo one > a'),
        disk(10, 'replace', 'F1'),
        typed(11, 'touch b; sleep 1; where a'),
      ])[1],
    ).toBe('/src/a: F1 v1, F2 v1, F3 v1'))
  test.each([0, 1, 2])(
    'with block %d decayed, it waits for the server that has the commit',
    (block) =>
      expect(
        outputs([
          cut(1, 5, 370),
          typed(2, 'echo first > a'),
          disk(6, 'decay', 'F1', block),
          at(7, 'crash', 'F2'),
          at(7, 'reboot', 'F1'),
          typed(20, 'echo second > a', 'W2'),
          at(30, 'reboot', 'F2'),
          at(35, 'crash', 'F2'),
          typed(40, 'cat a', 'W2'),
        ]).slice(1),
      ).toEqual([expect.stringMatching(/No quorum: .* damaged disk .*\(F1\)$/), 'first']),
  )
  test('servers that have each lost a different block repair each other', () =>
    expect(
      outputs([
        typed(1, 'echo one > a; echo two > b'),
        SERVERS.flatMap((host, i) => [disk(2, 'decay', host, 1 + i), at(3, 'reboot', host)]),
        typed(5, 'cat a b'),
      ])[1],
    ).toBe('one\ntwo'))
  test.each([1, 3])('torn writes on all of %d servers lose nothing', (fileServers) => {
    const hosts = SERVERS.slice(0, fileServers)
    const faults = hosts.flatMap((host) => [disk(0.5, 'tear', host), at(2, 'reboot', host)])
    expect(outputs([faults, typed(1, 'echo one > a'), typed(3, 'cat a')], { fileServers })).toEqual(
      ['', 'one'],
    )
  })
  test('losing every copy is reported as a limit', () => {
    const faults = SERVERS.flatMap((host) => [disk(2, 'replace', host), at(2, 'reboot', host)])
    const shown = outputs([typed(1, 'echo one > a'), faults, typed(4, 'cat a')], {}, 'log-lost')
    expect(shown[1]).toMatch(/No such file/)
  })
})

test('a server that staged a change without being asked to vote may abort it alone', () =>
  expect([416, 486].flatMap((seed) => judge(seed).problems)).toEqual([]))

describe('a vote to abort that is lost with the disks of the voter and the coordinator', () => {
  test('is not reported as an abort before another server has it', () => {
    const start = [disk(0.5, 'wreck', 'F3'), typed(1, 'echo one > a')]
    const abort = session(start).events.find(({ host, decision }) => host === 'W1' && decision)
    const losses = ['W1', 'F3'].flatMap((host) => [
      disk(20, 'replace', host),
      at(20, 'reboot', host),
    ])
    const lost = [cut(abort.time / 1e9, 21, 15), at(abort.time / 1e9, 'crash', 'F3')].flat()
    const faults = [start, lost, losses, typed(30, 'cat a', 'W2')]
    expect(outputs(faults, {}, 'log-lost')).toEqual([expect.stringMatching(/unknown/), 'one'])
  })
  test('is accepted by the sweep only with all of its evidence', () => {
    expect(judge(298).problems).toEqual([])
    const { interventions, parameters } = drawSession(298)
    const { events, summary } = session(interventions, parameters, { seed: 298 })
    const [name] = /T\d+/.exec(summary.limits[0].says)
    for (const evidence of [
      'F3 diskLost',
      'F3 crash',
      'F3 replicaStored',
      'W1 diskLost',
      'W1 crash',
    ]) {
      const rest = events.filter(({ host, type }) => `${host} ${type}` !== evidence)
      expect(isAbortForgotten(rest, name), evidence).toBe(false)
    }
  })
})

describe('file times', () => {
  test.each([
    ['a partition', cut(2.04, 3.05, 15)],
    ['a pause', pause(2.04, 'W1', 5)],
  ])('make sees an edit that %s delayed', (_, fault) => {
    const edit = 'echo "int x;" >> util.c'
    const [, fresh] = outputs([typed(1, `${edit}; cc -c util.c`), typed(1, 'cat util.o')])
    const shown = outputs([
      typed(1, 'cat util.c > /dev/null'),
      typed(2, edit),
      fault,
      typed(2.05, 'cc -c util.c', 'W2'),
      typed(12, 'make util.o', 'W2'),
      typed(12, 'cat util.o', 'W2'),
    ])
    expect(shown.at(-1)).toBe(fresh)
  })
  test('an uncommitted edit is newer than a build that commits meanwhile', () =>
    expect(
      outputs([
        typed(1, 'begin; echo "int x;" >> util.c'),
        typed(2, 'make util.o', 'W2'),
        typed(5, 'make util.o; commit; make util.o'),
      ]).at(-1),
    ).toMatch(/^cc -c util.c\n.*\ncommitted\n.*up to date/))
})

describe('a program that is given up for lost', () => {
  test('writes nothing after make has finished without it', () =>
    expect(
      outputs([
        typed(1, 'make'),
        pause(1.8, 'P2', 10),
        typed(8, 'make clean'),
        typed(20, 'echo *.o'),
      ]),
    ).toEqual([expect.stringMatching(/retry.*done.$/s), expect.any(String), '*.o']))
  test.each([
    ['its host pauses', pause(3.04, 'P1', 5), /changed no files$/],
    ['its workstation reboots', [pause(3.04, 'P1', 1), at(3.1, 'reboot', 'W1')], /^$/],
    ['Ctrl-C misses it', [pause(3.04, 'P1', 1), typed(3.1, '^C')], /P1 did not answer/],
  ])('can be repeated when %s', (_, faults, text) =>
    expect(
      outputs([
        typed(3, 'echo pay >> l @ P1'),
        faults,
        typed(6, 'echo pay >> l'),
        typed(15, 'cat l'),
      ]),
    ).toEqual([expect.stringMatching(text), '', 'pay']),
  )
  test.each([
    ['a crash', 'make -f M', (time) => at(time, 'crash', 'P1')],
    ['a pause', 'make -f M', (time) => pause(time, 'P1', 3)],
    [
      'a pause in a transaction',
      'begin; make -f M; sleep 3; commit',
      (time) => pause(time, 'P1', 3),
    ],
  ])('a recipe takes effect once after %s', (_, line, fault) => {
    const shown = instants(5.07, 0.019, 18).map((time) =>
      outputs(
        [
          typed(1, 'echo -e "t:\\n\\techo x >> log; mv log old" > M'),
          typed(5, line),
          fault(time),
          typed(20, 'cat old; echo lo*'),
        ],
        { pool: 1 },
      ),
    )
    expect(shown.map((each) => each[2])).toEqual(shown.map(() => 'x\nlo*'))
    expect(shown.filter(([, text]) => !text.includes('done'))).toEqual([])
    expect(shown.some(([, text]) => text.includes('(retry)'))).toBe(true)
  })
  test('says nothing later, once its commit has been reported', () => {
    const shown = instants(1.06, 0.02, 8).map((time) =>
      outputs([typed(1, 'echo x > a @ P1'), cut(time, 4, 50), typed(9, 'cat a')]),
    )
    expect(shown).toContainEqual(['', 'x'])
    for (const [first, second] of shown) expect(first === '').toBe(second === 'x')
  })
  test('a recipe that may have printed is not repeated', () =>
    expect(
      outputs([
        typed(1, 'echo -e "t:\\n\\tlpr main.c @ P1" > M'),
        typed(5, 'make -f M'),
        at(5.3, 'crash', 'P1'),
      ])[1],
    ).toMatch(/^lpr main.c @ P1\nmake: lost contact.*the outcome is unknown\n.*Error 75$/))
})

describe('kill', () => {
  test('names the host that did not answer, and the survivor writes nothing', () =>
    expect(
      outputs([
        typed(1, 'cc -c parse.c @ P1 &'),
        cut(1.5, 2.6, 50),
        typed(1.55, 'kill %1'),
        typed(6, 'echo *.o'),
      ]).slice(1),
    ).toEqual([expect.stringMatching(/^kill: P1 did not answer/), '*.o']))
  test('follows a migration', () =>
    expect(
      outputs([
        typed(1, 'sleep 50 &'),
        typed(1, 'migrate %1 P8'),
        cut(5, 9, 80),
        typed(5.1, 'kill %1'),
      ])[2],
    ).toMatch(/^kill: P8 did not answer/))

  /** Kills the first program that ps lists under this name, from W2. */
  function killing(line, name) {
    const start = [typed(1, line), typed(1.5, 'ps', 'W2')]
    const [, number] = new RegExp(`^(\\d+) +\\w+ +\\w+ +${name}`, 'm').exec(outputs(start)[1])
    return outputs([start, typed(1.5, `kill ${number}`, 'W2')])
  }
  test('a number kills one compiler, which make then retries', () => {
    const [make, , kill] = killing('make', 'cc -c parse')
    expect(kill).toBe('Killed  cc -c parse.c')
    expect(make).toMatch(/parse.c {2}\(retry\).*done.$/s)
  })
  test.each(['sleep 9', 'sleep 9 @ P1', 'make'])(
    'the owner of %s learns that it was killed',
    (line) =>
      expect(killing(`${line}; echo next`, line.slice(0, 4))[0]).toMatch(
        /: killed on \w+; .*\nnext$/,
      ),
  )
})

describe('a lost stage of a pipeline', () => {
  const lost = (line) =>
    outputs([typed(1, line), at(1.04, 'crash', 'P1'), typed(9, 'cat log')], { pool: 2 })
  test.each(['cat >> log', 'tee log > /dev/null'])('does not deny what %s has written', (stage) =>
    expect(lost(`echo k @ P1 | ${stage} @ P2`)).toEqual([
      'echo: lost contact with the program started on P1; the outcome is unknown',
      'k',
    ]),
  )
  test('is safe to repeat if no other stage can write', () =>
    expect(lost('echo k @ P1 | cat 2> /dev/null @ P2')[0]).toMatch(/it changed no files$/))
})

describe('messages', () => {
  test('a terminal says that its shell is gone', () => {
    const { notices } = session([at(1, 'destroy', 'W1.shell'), typed(2, 'ls')])
    expect(notices).toEqual([expect.stringMatching(/the shell has exited/)])
  })
  test('a commit in doubt names its file and its workstation', () =>
    expect(
      outputs([typed(1, 'echo 1 > a'), at(1.098, 'crash', 'W1'), typed(5, 'ls', 'W2')])[1],
    ).toMatch(/Locked .*\(\/src\/a awaits a decision from W1\)$/))
  test('a conflict names the file and the other workstation', () =>
    expect(
      outputs([typed(1, 'begin; echo 1 >> é'), typed(2, 'touch é', 'W2'), typed(3, 'commit')])[2],
    ).toBe('commit: Conflict with another transaction (W2 changed /src/é); aborted'))
})
