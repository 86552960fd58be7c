/** Seeded command lines of the kind that people type, and the files that they start from. All paths are relative. */
import { RandomStream } from '../../simulation/engine/random.ts'
import { LINE_LENGTH_MAX } from '../../simulation/trace/terminal.ts'

/** Contents by name. A name that ends in a slash is a directory. */
export const FILES = {
  'a.txt': 'pear\napple\nfig\napple\napple\n',
  'b.txt': 'Banana split\n\ncherry  pie\na[1].*\nlast',
  n: '10 bob\n9 amy\n-2\n 3 x\n3 bob\n3 amy\n.5\nzero\n03 amy\n1.50\n1.5\n',
  empty: '',
  '.rc': 'hidden é\n',
  'x y': 'a b\n^a$\n',
  'd/': '',
  'd/a.txt': 'inner\n',
  'd/.h': 'fig',
  'd/e/': '',
  'd/e/f': 'deep\napple\n',
  'void/': '',
}

const words = (text) =>
  text
    .trim()
    .split(/\s+/)
    .map((word) => word.replaceAll('␣', ' ').replace('∅', ''))

/** `{name}` stands for a random alternative of that rule, `␣` for a space and `∅` for nothing. */
const GRAMMAR = {
  file: words(
    `a.txt a.txt b.txt b.txt n n empty .rc "x␣y" x\\␣y d/a.txt d/.h d/e/f ./n d/../n d//a.txt`,
  ),
  dir: words('d d d/ void void/ d/e d/e/ ./d d/. d/e/.. .'),
  fresh: words('new new new out d/new void/new new/ new/sub .new "new␣one" ./new'),
  odd: words(
    `nope nope a.txt/ n/. n/x nope/../n n/../n "" nope/. void/./ d/e/../.. ./ '*' "*"* \\*.txt`,
  ),
  glob: words(`* *.txt ?.txt [a-n]* [!a]* .* d/* */ */* d/.* *.none "x␣"* [ab].txt */*.txt d/*/f []a]* a[.]txt
    [^a-d]* '?'.txt */e */. ? ??* ./*.txt [a"-"z]* [a *t`),
  name: words('{file} {file} {file} {dir} {glob} {odd}'),
  names: words('{file} {name} {name} {name}␣{name} {file}␣{file}'),
  to: words('{fresh} {fresh} {dir} {dir} {file} {odd}'),
  text: words(`hi two␣␣words "a␣␣b" 'a␣"b"' a\\␣b "it's" "" '' a""b \\\\ "\\n" 'a\\tb' a\\\\nb "\\$x" '$x' $? "is␣$?" '$?' \\$?
    a#b "#" $ "a$" 100% a=b {glob} {glob} "*" -n -x -- - é "a\\"b" 'x\\cy' 'a\\\\b' '\\q' "a;b" 'a|b' \\> 2 a2 {} {x,} a@b ! [`),
  unusual: words(
    `$x "$x" $1 $# $(pwd) "$(pwd)" \`pwd\` f{1,2} {1..3} $'a' (a) '\\x41' [[:alpha:]]* "open`,
  ),
  echo: words('∅ ∅ ∅ ∅ -n -e -e -ne -E -eE -e␣-n').map((flags) => `echo ${flags} {text} {more}`),
  more: words('∅ ∅ ∅ ∅ ∅ {text} {text} {text} {text} {text} #␣note {unusual}'),
  pattern:
    words(`a apple fig '^a' 'e$' '^$' '' . 'p*l' '^.*e$' '[0-9]' '[^a-z]' 'a\\|3' '\\.' '\\[1' '[]a]' '*' '^*' 'a[' '\\^a'
    'a\\$' '$$' '[A-Z]' B '[z-a]' '[\\.]' '^.$' 'n.*..$' 'a+' 'p\\{2\\}' '[a-]' "␣" 'a**' -- x 'p+l' 'a|3' 'pp?l' '(a)' '^a|e$' 'a\\+' '[a-z]+' bob`),
  count: words('∅ -1 -2 -n␣1 -n3 -n␣0 -n␣+2 -n␣-1 -n␣99 -n␣x -c␣3 -c␣+4 -c␣-2'),
  grep: words(
    '∅ ∅ ∅ -c -i -n -v -l -h -q -vc -in -lv -w -w -o -ow -on -vo -E -E -Eo -Ew -A1 -nA␣2 -B1␣-A0 -vA1',
  ),
  filter:
    words(`cat cat sort sort sort␣-n sort␣-r sort␣-u sort␣-nu sort␣-rn sort␣-rnu uniq uniq␣-c uniq␣-d uniq␣-u wc wc
    wc␣-l wc␣-c wc␣-w wc␣-lw head␣{count} head␣{count} tail␣{count} tail␣{count} grep␣{grep}␣{pattern} grep␣{grep}␣{pattern}
    grep␣{grep}␣{pattern} grep␣{pattern} cat␣-n wc␣-m wc␣-mc sort␣{key} sort␣{key} cut␣{cut} cut␣{cut}`),
  key: words(
    '-k2 -k␣2,2 -k1,1n -k2␣-r -k1nr -k2,2␣-u -nk2 -t.␣-k2 -t␣p␣-k2,3 -r␣-k1,1n -k3,2 -k0 -k1.2',
  ),
  cut: words(
    `-c1 -c␣2-4 -c-3 -c3-,1 -f1 -d"␣"␣-f2 -d"␣"␣-f1,3- -dp␣-f2- -d.␣-f␣2,1 -f0 -c3-1 -d␣ab␣-f1 ∅`,
  ),
  sets: words(`a-z␣A-Z a-z␣A-Z abc␣x -d␣aeiou -d␣'\\n' -s␣p -s␣'␣' '␣'␣'\\n' -s␣a-p␣x -ds␣a␣p '[:lower:]'␣'[:upper:]'
    -d␣'[:digit:]' -s␣'[:space:]' '[a-c]'␣'[A-C]' z-a␣x a aa␣xy a-␣_+ -c␣a␣b a␣''`),
  numbers: words('3 0 2␣5 5␣2 1␣2␣8 5␣-2␣-3 -2␣1 1␣0␣3 1.5 -w␣10 x ∅'),
  tests:
    words(`∅ ∅ -name␣'*.txt' -name␣'.*' -name␣'*h' -name␣d -type␣f -type␣d -maxdepth␣1 -maxdepth␣0 -type␣f␣-name␣'[a-f]*'
    -name␣*.txt -size␣1`),
  // Only edits with one shortest description: GNU diff chooses among several by heuristics.
  change: words('cat head␣-n␣2 tail␣-n␣1 grep␣-v␣a tr␣b␣_ tr␣3␣4 cat␣-n cut␣-c1-4'),
  tool: words(`tr␣{sets}␣<␣{file} cat␣{file}␣|␣tr␣{sets} seq␣{numbers} seq␣{numbers}␣|␣{filter} find␣{tests}␣|␣sort
    find␣{name}␣{tests}␣|␣sort find␣{name}␣-maxdepth␣0 seq␣3␣|␣tee␣{to} seq␣2␣|␣tee␣-a␣{file}␣{to} tee␣{fresh}␣<␣{file}␣|␣{filter}
    diff␣-q␣{name}␣{file} diff␣empty␣{name} diff␣b.txt␣{file} {change}␣<␣n␣|␣diff␣n␣- {change}␣<␣b.txt␣>␣new;␣diff␣new␣b.txt
    {edit};␣ls␣-t␣a.txt␣empty␣n mkdir␣-v␣{to} mkdir␣-pv␣{to}`),
  list: words('∅ ∅ ∅ -a -A -1 -d -a1 -F -R -RA -aF -dF -h').flatMap((flags) => [
    `ls ${flags}`,
    `ls ${flags} {names}`,
  ]),
  reader: words(
    '{echo} {echo} {list} {filter}␣{names} {filter}␣{names} {filter}␣{file} {filter}␣<␣{file}',
  ),
  writer:
    words(`cp␣{names}␣{to} cp␣{file}␣{to} cp␣-r␣{names}␣{to} cp␣-R␣{dir}␣{to} mv␣{names}␣{to} mv␣{file}␣{to} mv␣{dir}␣{to}
    rm␣{names} rm␣-f␣{names} rm␣-r␣{names} rm␣-rf␣{names} rm␣-rf␣{dir} mkdir␣{to} mkdir␣-p␣{to} mkdir␣{fresh}␣{to} rmdir␣{dir}
    rmdir␣{name} touch␣{to} touch␣{names} touch␣--␣-x rm␣-f rm cp␣n`),
  redirection:
    words(`>␣{fresh} >␣{to} >{file} >>␣{file} >>␣{to} 1>␣out 2>␣err 2>>{file} >␣out␣2>␣err >␣out␣2>&1 2>&1␣>␣out
    &>␣out >&2 >␣out␣>␣new >␣out␣2>␣out >␣{glob} <␣{name}`),
  command:
    words(`{reader} {reader} {reader} {writer} {writer} {writer} {reader}␣{redirection} {reader}␣{redirection}
    {writer}␣{redirection} {redirection} {reader}␣|␣{filter} {reader}␣|␣{filter}␣|␣{filter} {reader}␣|␣{filter}␣-␣{file}
    {echo}␣|␣{filter}␣>␣out cat␣{names}␣|␣{filter}␣>␣out pwd grep␣-r␣{grep}␣{pattern}␣{name}␣|␣sort grep␣-r␣{pattern}␣|␣sort cat␣{name}␣2>&1␣|␣wc␣-l true false`),
  make: words('∅ ∅ ∅ ∅ -s -n -B one two␣one V=given one␣one p.out gone').map(
    (rest) => `make -j1 ${rest}`,
  ),
  // File times are coarse on a real disk.
  edit: words('touch␣n touch␣a.txt rm␣-f␣one touch␣two touch␣all rm␣n echo␣x␣>>␣p.in').map(
    (edit) => `sleep 0.02; ${edit}; sleep 0.02`,
  ),
  line: words(`{tool} {tool} {tool} {tool} {command} {command} {command} {command} {command} {command};␣{command} {command};␣echo␣$? {command}␣&&␣{command}
    {command}␣||␣{command} {command}␣&&␣echo␣yes␣||␣echo␣no␣$? cd␣{name}␣&&␣{command} cd␣{dir};␣pwd;␣cd␣-;␣{command}
    cd␣d/e;␣{inside} {build} {build}`),
  inside: words(
    'rm␣-rf␣.. rm␣-r␣. rmdir␣. ls␣.. cat␣../* cp␣-r␣..␣../../void mv␣f␣.. mv␣.␣../g cp␣../a.txt␣. cd␣..;␣pwd rm␣-r␣../e',
  ),
  build:
    words(`{make} {make} {make}␣>␣log {make}␣|␣cat {make}␣>␣log␣2>&1 {make};␣{make} {make}␣-s;␣{edit};␣{make}
    {make}␣-s;␣{edit};␣{make} touch␣two␣one␣all;␣{edit};␣{make}`),
  makefile: [
    '{setting}\n{setting}\nall: {top}\n{recipe}\none: {middle}\n{recipe}\n{recipe}\ntwo: {bottom}\n{recipe}\n{rule}\n',
  ],
  setting:
    words(`V␣=␣a␣b V␣:=␣$(wildcard␣*.txt␣d/*) V␣+=␣more V␣?=␣$(notdir␣$(CURDIR)) .PHONY:␣all .PHONY:␣two ∅ #␣note
    V␣=␣$(patsubst␣%.txt,%.o,a.txt␣b) $(info␣reading␣$(MAKECMDGOALS)) -include␣none.mk include␣empty V␣=␣$(wildcard␣*/)
    V␣=␣$(realpath␣n␣nope) .NOTPARALLEL: {rare}`),
  rare: words('∅ ∅ V␣=␣$(shell␣echo␣hi) .SILENT: VPATH␣=␣d $(error␣stop)'),
  top: words('one␣two one␣two two␣one one one␣p.out one␣|␣two one␣one␣n'),
  middle: words('n n␣a.txt two two␣n ∅ n␣|␣two d/a.txt n␣gone'),
  bottom: words('a.txt a.txt ∅ n␣b.txt $(wildcard␣*.txt)'),
  recipe:
    words(`∅ @echo␣$@␣from␣$^ echo␣$@␣first␣$<␣new␣$? touch␣$@ touch␣$@ @touch␣$@ cat␣n␣>␣$@ @echo␣$?␣>>␣$@ @echo␣$V␣$+␣$|
    -@cat␣nope -false @echo␣'$$x'␣"$(@F)" @false;␣echo␣$$? @echo␣*.txt␣&&␣touch␣$@ $(if␣$V,@echo␣set) {failing}`).map(
      (line) => line && `\t${line}`,
    ),
  failing: words('false cat␣nope cd␣d;␣ls cat␣n␣|␣wc␣-l'),
  rule: [
    '',
    '%.out: %.in\n\tcp $< $@\np.in:\n\techo $@ > $@',
    '%.out: n\n\t@echo $* $(@D)',
    '.DEFAULT:\n\t@echo default $@',
    'one: V = own\np.out: ; @echo $V',
  ],
}

export function drawCase(seed: number) {
  const random = new RandomStream(seed, 'lines')
  const draw = (rule) =>
    GRAMMAR[rule][random.below(GRAMMAR[rule].length)].replace(/\{([a-z]+)\}/g, (_, name) =>
      draw(name),
    )
  let line: string
  do line = draw('line')
  while (line.length > LINE_LENGTH_MAX)
  return line.includes('make -j1') ? { line, makefile: draw('makefile') } : { line }
}

export const filesOf = ({ makefile = undefined }) =>
  makefile ? { ...FILES, Makefile: makefile } : FILES
