// @slow
import { describe, expect, test } from 'vitest'
import { spreadSeeds } from '../../testing/harness/sweep-size.ts'
import { judge } from '../../testing/shell/oracle.ts'
import { at, session, typed } from '../../testing/shell/session.ts'

function outputs(interventions, parameters = {}) {
  const { commands, problems } = session(interventions, parameters)
  expect(problems).toEqual([])
  return commands.map(({ output }) => output.trimEnd())
}

/** Rows are `[line, output]`, typed ahead on W1. */
function transcript(rows, parameters = {}, faults = []) {
  const shown = outputs([...faults, ...rows.map(([line]) => typed(1, line))], parameters)
  expect(rows.map(([line], i) => [line, shown[i]])).toEqual(
    rows.map(([line, output = '']) => [
      line,
      output instanceof RegExp ? expect.stringMatching(output) : output,
    ]),
  )
}

describe('commands', () => {
  test('files and filters', () =>
    transcript([
      ['mkdir d; cd d; pwd', '/src/d'],
      ['echo pear > a; echo "a  <b> é😀 100%" >> a; echo fig >> a'],
      ['sort < a', 'a  <b> é😀 100%\nfig\npear'],
      ['wc a', ' 3  5 28 a'],
      ["grep -n '^[e-g].*g$' a", '3:fig'],
      ['grep x a || echo none && echo then', 'none\nthen'],
      ['cp a b; mv a ü; ls', 'b  ü'],
      ['cat * | sort -u | wc -l', '3'],
      ['lpr b', 'b: 28 bytes to laser'],
      ['where b', '/src/d/b: F1 v1, F2 v1, F3 v1'],
      ['cd ..; mv d e; rm -r e; ls e', /No such file/],
      [
        'cat *.c *.c *.c *.c *.c > big; cat big | cat > copy; wc -c big copy',
        /^(\d{4}) big\n\1 copy/,
      ],
      ['time sleep 1', /^real 1\.0\d\d s$/],
      ['help cp', 'cp [-r] FROM TO: copy'],
    ]))
  test('everyday Unix habits', () =>
    transcript([
      ['echo -e "b\\na\\nb" > f; sort f | uniq -c', '      1 a\n      2 b'],
      ['head -2 f | tail -n 1; tail -0 f', 'a'],
      ['ls > /dev/null; false || echo failed', 'failed'],
      ['echo [mp]*.c /*/*.h "ma"* none/* /t*/', 'main.c parse.c /src/calc.h main.c none/* /tmp/'],
      ["grep -rl 'puts\\|printf' .", './main.c\n./util.c'],
      ['cd /tmp; echo ~/f "~"; cd /; cd -; pwd; cd ~', '/src/f ~\n/tmp\n/tmp'],
      ['mkdir d; cp f d; cp -r d /tmp; cp -r d /tmp; touch d; ls /tmp/d', 'f'],
      ['mv d /tmp', /Directory not empty/],
      ['cp --help', 'cp [-r] FROM TO: copy'],
      ['begin; touch new; where new; abort', /no committed copy/],
    ]))
  test('unsupported syntax is refused, not misread', () =>
    transcript([
      ['rm main.c 3> log', /3>log is not supported/],
      ['echo $HOME', /no variables/],
      ["echo '$HOME' \\$5 2 > a; cat a", '$HOME $5 2'],
      ['sleep 1 && ls &', /cannot run in the background/],
      ["grep '[[:digit:]]' main.c", /a pattern can use only/],
      ['echo a > new/', /Is a directory/],
    ]))
  test('bad input gets an error and changes nothing', () =>
    transcript(
      [
        ['constructor', 'constructor: command not found'],
        ['echo "open', /unmatched "/],
        ['ls |', /syntax error/],
        ['ls &&', /syntax error/],
        [''],
        [
          'echo kept > a; cat none > a',
          /^cat: none: No such file or directory\ncat: a is left unchanged/,
        ],
        ['cat *.c *.c > a', 'cat: No space left on device'],
        ['mv a a', /itself/],
        ['rm -r /', /not permitted/],
        ['cd a', /Not a directory/],
        ['ls @ P99', /unknown host/],
        ['sleep forever', /not a number/],
        ['commit', /no transaction/],
        ['kill %1', /no such job/],
        ['make -j0', /positive/],
        ['make nothing', /no rule/i],
        ['cat -z | sort > a', /Broken pipe/],
        ['cat a', 'kept'],
        ['rm parse.c scan.c; cat *.c *.c > a'],
      ],
      { diskKB: 2 },
    ))
  test('make rebuilds only what changed, and stops at an error', () =>
    transcript([
      ['make -j8', /done/],
      ['make', "make: 'calc' is up to date."],
      ['echo "int x;" >> scan.c; make', /^cc -c scan.c\ncc -o calc.*\n.*done.$/],
      ['echo "#error no" >> util.c; make', /#error no\nmake: \*\*\* \[util.o\] Error 1$/],
      ['mv calc.h h; make; mv h calc.h', /No rule to make target 'calc.h'/],
      ['make clean; ls *.o', /No such file/],
    ]))
  test('a second site is reached by the same commands', () =>
    transcript(
      [
        ['ls / /remote', /\/remote:\nhello/],
        ['mv main.c /remote; where /remote/main.c', '/remote/main.c: R1 v1, R2 v1, R3 v1'],
        ['cat /remote/main.c | wc -l', '6'],
      ],
      { remoteServers: 3 },
    ))
})

test('the first commands that people try work, or say what to use', () =>
  transcript([
    ['whoami; uname; uname -a @ P2', 'user\nOneMachine\nOneMachine P2'],
    ['date', /^Thu Jan {2}1 00:\d\d:\d\d UTC 1970$/],
    ['top', /^W1 +up [\d:]{8}, load 1\nW2 +up [\d:]{8}, load 0\nP1/],
    ['gcc main.c; ssh P1; less a; man ls', /use cc\n.*@ P3.*\n.*use cat.*\n.*try help/],
    ['cc -std=c99 -o calc main.c -lm; ./calc', /^.\/calc: cannot execute: cc writes a checksum/],
    ['echo a b c | fmt -w 3', 'a b\nc'],
    ['seq 400 > n; ls -lh n', '-  1.5K n'],
  ]))

describe('jobs', () => {
  test('fg waits for the latest job, and Ctrl-C then kills it', () => {
    const lines = ['fg', 'sleep 1 & fg', 'sleep 50 @ P1 & fg %1', 'ps', 'sleep 9 & kill %%']
    const { commands, problems } = session([
      ...lines.map((line, i) => typed(1 + 5 * i, line)),
      typed(13, '^C'),
    ])
    expect(problems).toEqual([])
    expect(commands.map(({ status }) => status)).toEqual([1, 0, 130, 0, 0])
    expect(commands[1].output).toBe('[1] sleep 1\nsleep 1\n')
    expect(commands[3].output).not.toContain('sleep')
  })
  test('uptime counts from the last reboot', () => {
    const reboot = { time: 10e9, action: 'reboot', target: 'P1' }
    const { commands } = session([reboot, typed(75.5, 'uptime @ P1; date +%s')])
    expect(commands[0].output).toBe('P1   up 00:01:05, load 1\n75\n')
  })
  test('placement, ps, migration and kill', () =>
    transcript([
      ['hostname; hostname @ P3', 'W1\nP3'],
      ['sleep 50 | sleep 60 &', /^\[1\]/],
      ['ps', /(\d+) +(P\d) +sleep \d0\n\d+ +\1 +(?!\2)P\d +sleep/],
      ['kill %1; ps', /^Killed.*\nPID.*\n\d+ +\d+ +W1 +ps$/],
      ['primes 30000 > n &', /Done/],
      ['migrate %1 P2', 'primes 30000: moved from W1 to P2'],
      ['migrate P2 P5; ps', /P5 +primes/],
      ['wait; cat n', '3245 primes up to 30000'],
    ]))
  test('a migrated compiler survives the crash of its old host', () => {
    const shown = outputs([
      typed(1, 'cc parse.c scan.c @ P1; cat a.out'),
      typed(1.3, 'migrate P1 P2', 'W2'),
      at(2.3, 'crash', 'P1'),
    ])
    expect(shown[0]).toBe(outputs([typed(1, 'cc parse.c scan.c; cat a.out')])[0])
  })
  test.each([1, 1.01, 1.25, 1.6])('Ctrl-C at %d s stops the whole job', (time) => {
    expect(
      outputs([typed(1, 'make; echo no'), typed(time, '^C'), typed(5, 'ls *.o; ps')])[1],
    ).toMatch(/No such file.*\nPID.*\n.*ps$/)
  })
  test('wait takes a job, and Ctrl-C ends only the waiting', () => {
    const shown = outputs([
      typed(1, 'sleep 1 & sleep 9 &'),
      typed(1, 'wait %1; jobs'),
      typed(3, 'wait; echo no'),
      typed(4, '^C'),
      typed(5, 'jobs; wait; jobs'),
    ])
    expect(shown.slice(1)).toEqual(['[2] Running  sleep 9', '', '[2] Running  sleep 9'])
  })
  test('hosts are selected by multicast without the run server', () =>
    transcript(
      [
        ['hostname @ *', /^P\d$/],
        ['make', /done/],
      ],
      {},
      [at(0.5, 'crash', 'RS')],
    ))
  test('process identifiers can be reused at once', () =>
    transcript(Array.from({ length: 40 }, () => ['wc -l main.c', '6 main.c'])))
})

describe('transactions and replicas', () => {
  test('an inner abort keeps the outer work, and an outer abort undoes an inner commit', () =>
    transcript([
      ['begin; echo 1 > a; begin; echo 2 >> a @ P1; abort; commit; cat a', 'aborted\ncommitted\n1'],
      ['begin; begin; rm a; commit; abort; cat a', /aborted\n1$/],
    ]))
  test.each([
    ['cat a', /^committed$/],
    ['cat a main.c', /Conflict/],
  ])('after “%s” and another’s write of a, commit answers %s', (reads, answer) =>
    expect(
      outputs([
        typed(1, `echo 1 > a; begin; ${reads}`),
        typed(2, 'echo 2 > a', 'W2'),
        typed(3, 'commit'),
      ]).at(-1),
    ).toMatch(answer),
  )
  test('uncommitted writes are invisible, and a conflict aborts all of them', () => {
    const shown = outputs([
      typed(1, 'begin; echo 1 >> a; echo 1 > b'),
      typed(2, 'cat a; echo 2 > a', 'W2'),
      typed(3, 'commit'),
      typed(4, 'cat a; cat b'),
    ])
    expect(shown.join('\n')).toMatch(/a: No such.*\ncommit: Conflict.*aborted\n2\n.*b: No such/)
  })
  test.each([
    ['no quorum', 'echo 2 > b', [at(1.5, 'cut', 'cable', { amount: 350 })]],
    ['no quorum for cd', 'cd /tmp', [at(1.5, 'cut', 'cable', { amount: 350 })]],
    ['a lost recipe', "echo 'x: ; touch x @ P1' > m; make -f m", [at(1.5, 'crash', 'P1')]],
    ['a crashed host', 'echo 2 > b @ P1', [at(1.5, 'crash', 'P1')]],
    ['a crashed stage', 'primes 9000 > b @ P1 | true', [at(2.5, 'crash', 'P1')]],
    ['a crashed background job', 'primes 9000 > b @ P1 &', [at(2.5, 'crash', 'P1')]],
  ])('a transaction cannot commit after %s', (_, line, faults) => {
    const shown = outputs([
      typed(1, 'begin; echo 1 > a'),
      typed(2, line),
      ...faults,
      at(20, 'heal', 'cable'),
      typed(21, 'commit'),
      typed(21, 'cat a'),
    ])
    expect(shown.slice(2).join('\n')).toMatch(/^commit: a system fault.*aborted\n.*No such file/)
  })
  test('a mistake, or a fault in a nested transaction, leaves the outer one able to commit', () =>
    transcript(
      [
        ['begin; echo 1 > a; cat none; grep x a', /No such file/],
        ['begin; echo 2 > a; echo 2 > b @ P1; commit', /aborted$/],
        ['commit; cat a', 'committed\n1'],
      ],
      {},
      [at(0.5, 'crash', 'P1')],
    ))
  test.each(['F1', 'F2', 'F3'])('writes go on without %s, which then catches up', (host) => {
    expect(
      outputs([
        typed(1, 'echo 1 > a'),
        at(2, 'crash', host),
        typed(2, 'echo 2 > a'),
        at(5, 'reboot', host),
        typed(7, 'where a'),
      ]),
    ).toEqual(['', '', '/src/a: F1 v2, F2 v2, F3 v2'])
  })
  test('make sees an edit that is committed after a build', () => {
    const shown = outputs([
      typed(1, 'begin; echo x >> main.c', 'W2'),
      typed(2, 'make main.o'),
      typed(5, 'commit; make main.o', 'W2'),
      typed(8, 'begin; make util.o; touch util.c; commit; make util.o'),
    ])
    expect(shown[2]).toContain('committed\ncc -c main.c')
    expect(shown[3]).toContain('committed\ncc -c util.c')
  })
  test('where waits for a decision that is on its way', () =>
    transcript([['mv main.c /remote; where /remote/main.c', '/remote/main.c: R1 v1, R2 v1']], {
      remoteServers: 2,
      fileServers: 5,
    }))
  test('a minority refuses writes', () =>
    transcript([['echo 1 > a', /No quorum/]], {}, [at(0.5, 'cut', 'cable', { amount: 350 })]))
  test('files survive the reboot of every machine that has them', () => {
    expect(
      outputs([
        typed(1, 'echo é > a'),
        ...['F1', 'F2', 'F3', 'W1'].map((host) => at(2, 'reboot', host)),
        typed(3, 'cat a'),
      ]),
    ).toEqual(['', 'é'])
  })
})

describe('the oracle', () => {
  const seeds = Array.from({ length: 20 }, (_, i) => i + 1)
  test('explains random sessions under faults', () => {
    const sessions = spreadSeeds({ tiers: 4, full: seeds.length }).map((seed) => judge(seed))
    expect(sessions.flatMap(({ problems }) => problems)).toEqual([])
    expect(
      sessions.some(({ failed }) => failed > 0),
      'a fault makes a command fail',
    ).toBe(true)
  })
  test('rejects a file service that does not validate', () => {
    const mutate = (bound) => ({
      ...bound,
      processes: bound.processes.map((each) =>
        each.program === 'file-replica'
          ? { ...each, args: { ...each.args, validation: 'off' } }
          : each,
      ),
    })
    expect(
      seeds.some((seed) =>
        judge(seed, mutate).problems.includes('No serial order explains the terminals.'),
      ),
    ).toBe(true)
  })
})
