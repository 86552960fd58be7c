/** Runs a program whose only host name is an empty `Node`. */
import { PythonError } from '../../simulation/python/errors.ts'
import { compile, Interpreter } from '../../simulation/python/interpreter.ts'
import { parse } from '../../simulation/python/parse.ts'
import { PyClass } from '../../simulation/python/values.ts'

export function interpreterOf(source: string): Interpreter {
  const host = new Map([['Node', new PyClass('Node', null, new Map())]])
  return new Interpreter(compile(parse(source), [...host.keys()]), host)
}

/** Any error other than a PythonError is thrown. */
export function runPython(source: string): { output: string; error: PythonError | null } {
  let output = ''
  try {
    const interpreter = interpreterOf(source)
    interpreter.onPrint = (text) => {
      output += `${text}\n`
    }
    interpreter.load()
    return { output, error: null }
  } catch (error) {
    if (!(error instanceof PythonError)) throw error
    return { output, error }
  }
}
