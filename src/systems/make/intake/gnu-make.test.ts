// @slow
// The expected jobs are those of GNU make 4.3 (`make -n --trace`), with the sources present and nothing built.
import { expect, test } from 'vitest'
import { trial } from '../../../testing/runs/trial.ts'
import { folderOf } from '../makefile/folder.ts'
import { makeGraph } from '../makefile/graph.ts'
import { parallelMake } from '../scenarios/parallel-make/document.ts'
import { makefileReport } from './notes.ts'
import { withMakefile } from './own-makefile.ts'
import { packMakefile } from './pack.ts'

function build(text) {
  const load = withMakefile(parallelMake, text)
  expect(load.sentence).toBeUndefined()
  const { summary } = trial(load.document, {}, 'nothing', { derived: false, checks: true })
  const report = makefileReport(load.document)
  expect(summary.violations).toEqual([])
  expect(summary.metrics.workSeconds).toBe(3 * report.jobs.length)
  return { ...report, ...summary.metrics }
}
const packed = (text, files) =>
  packMakefile(
    text,
    folderOf(Object.keys(files), (path) => files[path]),
  )

test.each([
  ['builtin link', 'CFLAGS = -O2\nchat: chat.o net.o log.o\n', 'chat.o net.o log.o chat'],
  [
    'pattern other ending',
    'report.pdf: report.tex load.png delay.png\n\tpdflatex report\n%.png: %.dat\n\t./plot $< $@\n',
    'load.png delay.png report.pdf',
  ],
  [
    'pattern in folder',
    'check: bin/put bin/get\n\tsh check.sh\nbin/%: src/%.c\n\tcc -o $@ $<\n',
    'bin/put bin/get check',
  ],
  [
    'dot slash goal',
    'OUT = ./build\n$(OUT)/game: game.o board.o\n\tcc -o $@ $^\nclean:\n\trm -f *.o\n',
    'game.o board.o build/game',
  ],
  [
    'dot slash name',
    'test: ./sorter\n\t./sorter < numbers.txt\nsorter: sorter.o merge.o\n\tcc -o $@ $^\n',
    'sorter.o merge.o sorter test',
  ],
  [
    'double colon',
    'all:: left.o\n\techo left is ready\nall:: right.o\n\techo right is ready\n',
    'left.o all right.o all',
  ],
  [
    'two outputs',
    'calc: calc.tab.c calc.tab.h\n\tcc -o $@ calc.tab.c\ncalc.tab.c calc.tab.h &: calc.y\n\tbison -d calc.y\n',
    'calc.tab.c calc',
  ],
  [
    'ifdef empty',
    'TRACE =\nOBJ = main.o\nifdef TRACE\nOBJ += trace.o\nendif\napp: $(OBJ)\n\tcc -o $@ $^\n',
    'main.o app',
  ],
  [
    'own variable cpu',
    'CPU = arm\nifeq ($(CPU),arm)\nBOARD = start.o uart.o\nendif\nblink: blink.o $(BOARD)\n\tcc -o $@ $^\n',
    'blink.o start.o uart.o blink',
  ],
  [
    'word is no file',
    '.PHONY: all test\nall: count test\ncount: count.c\n\ttest -d logs || mkdir logs\n\tcc -o $@ $<\ntest: count\n\t./count\n',
    'count test',
  ],
  [
    'not parallel',
    '.NOTPARALLEL:\ndb: page.o index.o query.o\n\tcc -o $@ $^\n',
    'page.o index.o query.o db',
  ],
  [
    'tab comment',
    'WARN = -Wall\n\t# turn this on before handing in\n\t# -Werror\n\nquiz: quiz.o score.o\n\tcc $(WARN) -o $@ $^\n',
    'quiz.o score.o quiz',
  ],
  [
    'tab condition',
    'MODE = fast\nifdef MODE\n\tifeq ($(MODE),fast)\n\t\tEXTRA = cache.o\n\tendif\nendif\nshop: shop.o $(EXTRA)\n\tcc -o $@ $^\n',
    'shop.o cache.o shop',
  ],
  ['builtin program', 'all: ping pong\nclean:\n\trm -f ping pong\n', 'ping pong'],
  ['match anything', 'all: ex1 ex2 ex3\n%: %.c\n\tcc -Wall -o $@ $<\n', 'ex1 ex2 ex3'],
  [
    'needs makefile',
    'clock: clock.o tick.o\n\tcc -o $@ $^\nclock.o tick.o: Makefile\n',
    'clock.o tick.o clock',
  ],
  [
    'computed name',
    'NAME = mail\n$(NAME)_PARTS = box.o send.o\n$(NAME): $($(NAME)_PARTS)\n\tcc -o $@ $^\n',
    'box.o send.o mail',
  ],
  [
    'shell in flags',
    'CFLAGS = -DBUILT=$(shell date +%Y)\npaint: paint.o brush.o\n\tcc -o $@ $^\n',
    'paint.o brush.o paint',
  ],
  ['include', 'include flags.inc\nbar: bar.o draw.o\n\tcc $(FLAGS) -o $@ $^\n', 'bar.o draw.o bar'],
  [
    'text functions',
    'UNITS = disk net\nkern: $(foreach u,$(UNITS),$(u).o)\n\tcc -o $@ $^\n',
    'disk.o net.o kern',
  ],
  ['info line', '$(info Building the lab)\nlab: lab.o\n\tcc -o $@ $^\n', 'lab.o lab'],
  ['catch-all rule', 'app: a.c docs\n\tcc $<\n%::\n\techo $@\n', 'docs app'],
  ['default rule', 'first: everything\n.DEFAULT:\n\techo passing $@ on\n', 'everything'],
])('text alone: %s', (_, text, jobs) => expect(build(text).jobs.join(' ')).toBe(jobs))

test.each([
  [
    'wildcard',
    'maze: $(patsubst %.c,%.o,$(wildcard *.c s*/[a-m]*.c))\n\tcc $^',
    'maze.c walk.c src/a.c src/z.c .x.c',
    'maze.o walk.o src/a.o maze',
  ],
  [
    'define, call and eval',
    'all: a b\ndefine P\n$(1): $$($(1)_O)\n\tcc -o $$@ $$^\nendef\na_O = x.o\nb_O = y.o\n$(foreach p,a b,$(eval $(call P,$p)))',
    'x.c y.c',
    'x.o a y.o b',
  ],
  [
    'vpath',
    'VPATH = lib\nvpath %.cpp src\napp: a.o b.o\n\tcc $^',
    'src/a.cpp lib/b.c',
    'a.o b.o app',
  ],
  ['a chain of implicit rules', 'app: parse.o\n\tcc $^', 'parse.y', 'parse.c parse.o app'],
  ['a program with its own source', 'app: util.o', 'app.c util.c', 'util.o app'],
  [
    'a pattern with two outputs',
    'app: p.tab.c p.tab.h\n\tcc $<\n%.tab.c %.tab.h: %.y\n\tbison $<',
    'p.y',
    'p.tab.c app',
  ],
  [
    'an order-only directory',
    'app: o/a.o\n\tcc $^\no/%.o: %.c | o\n\tcc $<\no:\n\tmkdir $@',
    'a.c',
    'o o/a.o app',
  ],
  ['second expansion', '.SECONDEXPANSION:\napp: $$($$@_O)\n\tcc $^\napp_O = a.o', 'a.c', 'a.o app'],
  ['a script that exists', 'all: run a.o', 'run a.c', 'a.o'],
  ['a single-suffix rule', 'all: x\n.SUFFIXES: .in\n.in:\n\tcp $< $@', 'x.in', 'x'],
  ['a pattern in a subdirectory', 'all: d/libx.a\nlib%.a: %.c\n\tar $@', 'd/x.c', 'd/libx.a'],
  [
    'built-in variables and commas',
    'CC ?= gcc\nX = a,b\nifeq ($(X)$(CC),$(X)cc)\nall: a.o\nelse\nall: b.o\nendif',
    'a.c b.c',
    'a.o',
  ],
  [
    'an unknown condition on flags',
    'ifeq ($(shell uname),Darwin)\nL = -lx\nelse\nL = -ly\nendif\napp: a.o\n\tcc $^ $L',
    'a.c',
    'a.o app',
  ],
  ['a recipe prefix', '.RECIPEPREFIX = >\napp: a.o\n>cc $^', 'a.c', 'a.o app'],
  [
    'archive members',
    'l.a: l.a(a.o b.o) l.a(c.o)\n\tranlib $@',
    'a.c b.c c.c',
    'a.o l.a(a.o) b.o l.a(b.o) c.o l.a(c.o) l.a',
  ],
  ['an archive suffix rule', 'l.a: l.a(a.o)\n\tranlib $@\n.c.a:\n\tcc $<', 'a.c', 'l.a(a.o) l.a'],
  [
    'tests for an old make',
    'ifeq ($(origin .RECIPEPREFIX),undefined)\n$(error old)\nendif\n$(if $(filter oneshell,$(.FEATURES)),,$(error old))\nall: a.o',
    'a.c',
    'a.o',
  ],
  [
    'inherited variables, except MS',
    'all: O = x\nall: MS = 1\nall: a\na: a.c\n\t$(if $O,cc,$(error unset))',
    'a.c',
    'a',
  ],
  ['a catch-all rule', 'plot: data.csv docs\n\tdraw $<\n%:\n\techo $@', 'data.csv', 'docs plot'],
  ['an empty recipe', 'all: a.o b.o\na.o: ;', 'a.c b.c', 'b.o'],
])('with its folder: %s', (_, text, sources, jobs) => {
  const result = build(
    packMakefile(
      text,
      folderOf(sources.split(' '), () => null),
    ),
  )
  expect(result.jobs.join(' ')).toBe(jobs)
  expect(result.notes.join()).not.toContain('Assumed')
})

test('.NOTPARALLEL runs one job at a time', () => {
  expect(build('.NOTPARALLEL:\nall: a.o b.o c.o').criticalPathSeconds).toBe(9)
})

test('the packed text has what the makefile uses, and nothing else of the folder', () => {
  const text = packed('include a.mk\nall: $O', {
    'a.mk': 'include d/b.mk',
    'd/b.mk': `F = ${'-Wall '.repeat(900)}\r\nO = x.o`,
    'x.c': 'private',
    'private.txt': '',
  })
  expect(build(text).jobs).toEqual(['x.o'])
  expect(text).not.toContain('private')
  expect(() => makeGraph(`${text}all: $(wildcard *.txt)`)).toThrow('open the whole folder')
})

test('an optional include that make would generate is noted', () => {
  const { notes } = makeGraph(packed('-include g.mk\nall: a.o\ng.mk:\n\tgen', { 'a.c': '' }))
  expect(notes.join()).toContain('make would generate “g.mk”')
})

test('a variable that the scenario sets is literal', () => {
  const { files } = makeGraph('all: $O', '', new Map([['O', 'a$b.o']]))
  expect(files.map(({ name }) => name)).toContain('a$b.o')
})

test('.EXTRA_PREREQS is not passed over in silence', () => {
  expect(makeGraph('all: a.o\na.o: .EXTRA_PREREQS = tool').notes.join()).toMatch(
    /^Line 2 of the makefile: \.EXTRA_PREREQS is ignored/,
  )
})

test('an ignored command is noted with its line', () => {
  expect(build('\nCFLAGS = $(shell date)\nall: a.o').notes[0]).toBe(
    'Line 2 of the makefile: $(shell …) is never run, so it is ignored.',
  )
})

test.each([
  'S = $(shell ls)\nall: $(filter %.o,$(S:.c=.o)) a.o',
  'ifeq ($(shell uname -m),x86_64)\nO += b.o\nendif\nall: a.o $O',
  'ifeq ($(shell uname -m),x86_64)\nall: b.o\nendif\nall: a.o',
  'T != ls\nall: a.o\n$T: b.o',
  '$(foreach x,$(shell ls),$(eval all: $x))\nall: a.o',
  'include objects.mk\nall: a.o $(OBJECTS)',
  'S = $(wildcard *.c)\nall: $(S:.c=.o)',
])('an unknown value in the graph is refused at its origin: %j', (text) => {
  expect(() => makeGraph(text)).toThrow(/^Line 1 of the makefile: .* depends on it; \w/)
})

test.each([
  ['\noops', /^Line 2 of a\.mk: /],
  ['include a.mk', /includes or evaluates itself/],
])('an error in an included file: %j', (text, message) => {
  expect(() => makeGraph(packed('include a.mk', { 'a.mk': text }))).toThrow(message)
})
