import { FAULT_USAGE } from './typed-faults.ts'

/** The first operand of the command `group`. */
export const GROUP_ACTIONS = ['join', 'leave', 'send', 'members', 'kill'] as const
/** The name by which `group` knows the file servers. */
export const FILE_SERVERS_GROUP = 'files'

/** What a message of 32 bytes has room for. */
const TEXT_CHARACTERS_MAX = 24

export const NAME_OF_MACHINE = 'that is the name of a machine'

/** Why no session can give a group this name, which is in lower case. Null if one can. */
export function groupNameProblem(name: string): string | null {
  if (name === FILE_SERVERS_GROUP)
    return 'the file servers’ group can only be asked, with group members'
  return /^[a-z][a-z0-9]{0,7}$/.test(name)
    ? null
    : 'a group’s name has up to 8 letters or digits, and a letter first'
}

/** Why this text cannot be sent to a group. Null if it can. */
export function groupTextProblem(text: string): string | null {
  if (/[^ -~]/.test(text)) return 'a message holds only printable ASCII characters'
  return text.length > TEXT_CHARACTERS_MAX
    ? `the text has ${text.length} characters, but a message holds only ${TEXT_CHARACTERS_MAX}`
    : null
}

/** The usages of the shell's commands, in the groups in which `help` lists them. */
export const USAGE_BY_PURPOSE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Files: {
    ls: '[-1aAdFhlRt] [PATH...]: list files',
    cd: '[DIR|-]: change directory',
    pwd: ': print the working directory',
    cat: '[-n] FILE...: print files',
    echo: '[-neE] TEXT: print text; -e expands \\n and \\t',
    cp: '[-r] FROM TO: copy',
    mv: 'FROM TO: rename',
    rm: '[-rf] PATH...: remove',
    mkdir: '[-pv] DIR: create a directory',
    rmdir: 'DIR: remove an empty directory',
    touch: 'FILE: create it or update its time',
    find: '[PATH...] [-name PATTERN] [-type f|d] [-maxdepth N]: list a tree of files',
  },
  Text: {
    grep: '[-chilnoqrvwE] [-A N] [-B N] PATTERN [FILE...]: search',
    sort: '[-nru] [-k FIELD[,FIELD]] [-t CHAR] [FILE...]: sort lines',
    wc: '[-lwmc] [FILE...]: count lines, words and bytes',
    head: '[-n N|-c N] [FILE...]: print the first lines',
    tail: '[-n N|-c N] [FILE...]: print the last lines',
    uniq: '[-cdu] [FILE]: merge adjacent equal lines',
    fmt: '[-w N] [FILE...]: fill lines to 40 columns, or N',
    cut: '-c LIST|-f LIST [-d CHAR] [FILE...]: select characters or fields',
    tr: '[-ds] SET [SET]: replace, delete or squeeze characters',
    tee: '[-a] FILE...: copy standard input to files and to standard output',
    seq: '[FIRST [STEP]] LAST: print integers',
    diff: '[-q] FILE FILE: compare two files',
  },
  Building: {
    make: '[-Bns] [-jN] [-f FILE] [NAME=VALUE] [TARGET...]: build on the pool, 4 jobs at a time by default',
    cc: '[-c] [-o OUT] FILE...: stand-in compiler that writes a checksum',
  },
  Processes: {
    ps: ': list the programs on the hosts that answer, with their process groups',
    top: ': print the uptime and load of the hosts whose replies arrive, once',
    jobs: ': list background jobs',
    fg: '[%JOB]: bring a job to the foreground, where Ctrl-C kills it',
    wait: '[%JOB...]: wait for background jobs',
    kill: '%JOB|GROUP|PID: destroy a job as a group, or one program',
    group:
      'join|leave NAME [HOST...], send [-a] NAME TEXT, members|kill NAME: use a named process group; -a prints every reply',
    migrate: '%JOB|PID|HOST [HOST]: move a running program',
    time: 'COMMAND: measure simulated time',
    sleep: 'SECONDS: wait',
    primes: 'N: count the primes up to N',
    hostname: ': print the host that runs it',
    true: ': do nothing',
    false: ': fail',
  },
  Transactions: {
    begin: ': start a transaction; they nest',
    commit: ': commit the innermost transaction',
    abort: ': undo the innermost transaction',
  },
  Faults: Object.fromEntries(FAULT_USAGE),
  Other: {
    whoami: ': print the name of the user',
    uname: '[-ans]: print the names of the system and the host',
    date: '[+%s]: print the simulated time, which starts at 1 January 1970',
    uptime: ': print the time since this host booted, and how many programs it runs',
    where: 'FILE: show its replicas and their versions',
    lpr: '[-P DEVICE] [FILE]: print',
    clear: ': clear the screen',
    history: ': list the lines typed',
    help: '[COMMAND]: show usage',
  },
}

/** For `help COMMAND` in the simulation, and for completion in the page. */
export const USAGE: ReadonlyMap<string, string> = new Map(
  Object.values(USAGE_BY_PURPOSE).flatMap(Object.entries),
)
