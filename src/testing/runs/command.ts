import { main } from '../../cli/main.ts'

/** Runs `sim` in this process and captures its output. */
export async function command(...words: string[]) {
  const { stdout, stderr } = process
  const original = [stdout.write, stderr.write]
  const out: string[] = []
  const err: string[] = []
  stdout.write = (text) => out.push(text) > 0
  stderr.write = (text) => err.push(text) > 0
  try {
    return { status: await main(words), out: out.join(''), err: err.join('') }
  } finally {
    stdout.write = original[0]
    stderr.write = original[1]
  }
}
