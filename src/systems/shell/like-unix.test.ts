// @slow
// Unless a line is refused, the expected text is that of bash 5.2, coreutils 9.1 and GNU make 4.3 in the C locale.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compare } from '../../testing/shell/compare-lines.ts'
import { isConfined } from '../../testing/shell/real-shell.ts'
import { session, typed } from '../../testing/shell/session.ts'

const recorded = readFileSync(
  new URL('../../testing/shell/recorded-lines.jsonl', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))
const withM = (makefile, rest = 'make -s -f M') => `echo -e '${makefile}' > M; ${rest}`

test.each([
  ['mkdir a; cd a; echo kept > x; rm -rf .; cat x', /^rm: refusing.*\nkept$/],
  ['mkdir -p a/b; echo kept > a/x; cd a/b; rm -rf ..; cat ../x', /^rm: refusing.*\nkept$/],
  ['mkdir a; cd a; rmdir .; cd ..; cd a && echo kept', /^rmdir: .*\nkept$/],
  ['echo kept > .rc; rm *; ls; ls -a; cat .rc', '.  ..  .rc\nkept'],
  ['rm "*"*; ls m*', "rm: cannot remove '**': No such file or directory\nmain.c"],
  ['echo kept > f; rm f/; cat f', "rm: cannot remove 'f/': Not a directory\nkept"],
  ['rm main.c nope 2> /dev/null; ls m*', /No such file.*\nrm: nothing was changed.*\nmain.c$/],
  ['sort main.c > main.c; wc -l main.c', /both input and output.*\n6 main.c$/],
  ['false; echo "status $?" $?; echo $?', 'status 1 1\n0'],
  ['echo "in $(pwd)"', /^sh: .* not supported.*single quotes/],
  ['if false; then echo a; rm main.c; fi', /^sh: if is not supported[^\n]*$/],
  ['echo hi 1> f; cat f', 'hi'],
  [
    'ls main.c nope > f 2> g; echo $?; cat g f',
    "2\nls: cannot access 'nope': No such file or directory\nmain.c",
  ],
  ['cat nope 2> /dev/null || echo none; cat nope 2>&1 > /dev/null | wc -l', 'none\n1'],
  ['touch f{1,2}', /no brace expansion/],
  ['echo a > x.txt; echo b > *.txt', /wildcard after > is not supported/],
  ['sleep 5 & kill -STOP %1; kill -0 %1; jobs', /-STOP is not.*\n.*-0 is not.*\n\[1\] Running/],
  ['mkdir a b; touch a/x; cp -r a/. b; ls b', 'x'],
  ['wc -l *.c | sort | head -n 1', '  6 main.c'],
  ['echo -n b > f; echo a > g; sort f g', 'a\nb'],
  ['echo -e "3 bob\\n3 amy\\n7 cy" | sort -nu', '3 bob\n7 cy'],
  ['echo b > f; echo old > g; uniq f g; cat g', /output file is not supported.*\nold$/],
  ['echo a > f > g; wc -c f g', '0 f\n2 g\n2 total'],
  ['echo -n abc > f; tail -n 1 f | wc -c', '3'],
  ['echo "a[" | grep "a["', /malformed/],
  ['echo -E hi', 'hi'],
  ['mkdir d; grep -l main *', 'Makefile\ngrep: d: Is a directory\nmain.c'],
  ['mkdir d; wc -l d main.c', /Is a directory\n +0 d\n +6 main.c\n +6 total$/],
  ['mkdir a; touch a/x; cp -r a b/; mv a/ c/; ls c b', 'b:\nx\n\nc:\nx'],
  ['mkdir -p a b/a; touch a/x; mv a b; ls b/a', 'x'],
  ['echo a > f; cat /dev/null > f; wc -c < f', '0'],
  ['cat nope | wc -l', 'cat: nope: No such file or directory\n0'],
  ['echo hi | cat -; rm -f && echo ok', 'hi\nok'],
  ['ls util.c main.c; grep -r return main.c', 'main.c  util.c\n  return 0;'],
  ['begin; echo meet @ noon; commit', /^echo: noon: unknown host.*\ncommitted$/],
  ['echo ".PHONY: clean" >> Makefile; touch clean; make clean', /^rm -f calc/],
  ['mv Makefile makefile; make clean', /^rm -f calc/],
  [withM('t:\\n\\t@echo a', 'make -f M > log; make -f M | wc -l; cat log'), '1\na'],
  [withM('t:\\n\\t@echo $(shell echo hi)'), /^make: Line 2 .*shell.* not supported/],
  [
    withM(
      'o: a b\\n\\t@echo new $?',
      'touch a b; sleep 1; touch o; sleep 1; touch b; make -s -f M',
    ),
    'new b',
  ],
  [
    withM('t: gone\\n\\techo hi', 'make -f M; echo $?'),
    "make: *** No rule to make target 'gone', needed by 't'.  Stop.\n2",
  ],
  [withM('o: p\\n\\techo o\\np: q\\n\\techo p', 'touch p; touch o; touch q; make -s -f M'), 'p'],
  [
    withM(
      'include ../tmp/v\\nt:\\n\\techo $V $(wildcard /t*/*) $(CURDIR)',
      'echo V=1 > /tmp/v; make -s -f M',
    ),
    '1 /tmp/v /src',
  ],
  [withM('all: main.o', 'make -n -f M CFLAGS=-g'), 'cc -g   -c -o main.o main.c'],
])('%s', (line, expected) => {
  const { commands, problems } = session([typed(1, line)], { pool: 3 })
  expect(problems).toEqual([])
  expect(commands[0].output.trimEnd()).toEqual(
    expected instanceof RegExp ? expect.stringMatching(expected) : expected,
  )
})

test('recorded lines do what the real programs did, or are refused', () => {
  const verdicts = recorded.map((each) => [each.line, compare(each, each.expected).verdict])
  expect(verdicts).toEqual(recorded.map(({ line, verdict }) => [line, verdict]))
  expect(new Set(recorded.map(({ verdict }) => verdict))).toEqual(new Set(['equal', 'refused']))
})

test.each([{ output: 'b\n' }, { status: 1 }, { changes: { '/src/f': 'b\n' } }, { changes: {} }])(
  'the comparison notices %j',
  (wrong) => {
    const right = { output: '', status: 0, changes: { '/src/f': 'a\n' } }
    const verdicts = [right, { ...right, ...wrong }].map(
      (each) => compare({ line: 'echo a > f' }, each).verdict,
    )
    expect(verdicts).toEqual(['equal', 'different'])
  },
)

test('a line for the real programs cannot name a path outside its directory', () => {
  expect(
    ['ls /', 'ls ""/x', 'ls >/x', 'ls $x/', 'ls ~', `ls ${'../'.repeat(12)}`].filter(isConfined),
  ).toEqual([])
})
