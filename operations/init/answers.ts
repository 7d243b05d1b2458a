/** Completes the flags of `./agora init` to answers that the configuration accepts. */
import { UsageError } from '../../roles/cli/failures.ts'
import { type Answers, type Question, questions, type Topic } from './questions.ts'
import { problemsOf, settingsOf, type Unasked } from './settings.ts'
import { questionContext } from '../../platform/terminal/questions.ts'

const topics = Object.keys(questions) as Topic[]
const flagOf = (topic: Topic): string => questions[topic].flag.replace(/ .*/, '')

/**
 * Asks for what is missing, if there is a terminal, and suggests what was answered `before`. Throws
 * UsageError with all problems.
 */
export async function completeAnswers(
  given: Answers,
  unasked: Unasked,
  before: Answers = {},
): Promise<Answers> {
  let answers: Answers = {}
  const problems: string[] = []
  for (const topic of topics) {
    const question = questions[topic]
    const problemWith = (text: string): string | undefined => {
      if (text.trim() === '' && question.isRequired) return 'an answer'
      const own = question.check?.(text.trim(), answers)
      const found = problemsOf(settingsOf({ ...answers, [topic]: text.trim() }, unasked))
      return own ?? question.variables.map((name) => found.get(name)).find(Boolean)
    }
    if (question.only?.when(answers) === false) {
      // The environment may have keys for another purpose.
      if (given[topic] && question.environment === undefined) {
        problems.push(`${flagOf(topic)} needs ${question.only.needs}.`)
      }
      continue
    }
    const usual = before[topic] ?? question.usual?.(answers) ?? ''
    const mayAsk = process.stdin.isTTY && problems.length === 0
    const text = given[topic] ?? (mayAsk ? await ask(question, usual, problemWith) : usual)
    const problem = problemWith(text)
    const isFollowUp = given[topic] === undefined && usual !== '' && problems.length > 0
    if (problem !== undefined && !isFollowUp) {
      const isMissing = text.trim() === '' && question.isRequired
      problems.push(`${flagOf(topic)}${isMissing ? ' is missing' : `: expected ${problem}`}.`)
    }
    answers = { ...answers, [topic]: text.trim() }
  }
  const [other] = problemsOf(settingsOf(answers, unasked))
  if (problems.length === 0 && other !== undefined) {
    problems.push(`With these answers and flags, ${other[0]} is not valid: expected ${other[1]}.`)
  }
  if (problems.length === 0) return answers
  throw new UsageError([...problems, 'Nothing was written. See ./agora init --help.'].join('\n'))
}

async function ask(
  { prompt: message, isMasked }: Question,
  usual: string,
  problemWith: (text: string) => string | undefined,
): Promise<string> {
  const { input, password } = await import('@inquirer/prompts')
  const validate = (text: string): true | string => {
    const problem = problemWith(text)
    return problem === undefined || `Expected ${problem}.`
  }
  const context = questionContext()
  try {
    if (isMasked) return await password({ message, validate, mask: true }, context)
    return await input({ message, validate, ...(usual && { default: usual }) }, context)
  } catch (error) {
    if (Object(error).name === 'ExitPromptError') throw new UsageError('Nothing was written.')
    throw error
  }
}
