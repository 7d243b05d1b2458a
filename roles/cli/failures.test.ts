import { readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { ApiProblem } from '../api/api-problem.ts'
import { hintFor, reportFailure } from './failures.ts'

const oneShot = { inPrompt: false, role: 'buyer' } as const
const prompt = { inPrompt: true, role: 'buyer' } as const

describe('a hint', () => {
  it('shows commands as people have to type them, at the prompt and outside', () => {
    const problem = new ApiProblem(401, { code: 'UNAUTHENTICATED' })
    expect(hintFor(problem, oneShot)).toBe(
      'Log in: ./agora buyer login NAME   Create an account: ./agora buyer create-account NAME',
    )
    expect(hintFor(problem, prompt)).toBe(
      'Log in: login NAME   Create an account: create-account NAME',
    )
  })

  it('names the purchase if the server does', () => {
    const problem = new ApiProblem(504, { code: 'DEADLINE_EXCEEDED', purchaseId: 'p1' })
    expect(hintFor(problem, prompt)).toBe('See its state: purchase p1')
    expect(hintFor(new ApiProblem(504, { code: 'DEADLINE_EXCEEDED' }), prompt)).toBeUndefined()
  })

  it('says when to try again', () => {
    expect(hintFor(new ApiProblem(429, { code: 'RATE_LIMITED' }, 12), prompt)).toContain('12 s')
  })

  it('is missing when the message is enough', () => {
    expect(hintFor(new ApiProblem(409, { code: 'ALREADY_VOTED' }), prompt)).toBeUndefined()
  })
})

describe('an error', () => {
  it.each([
    ['/nonexistent/password', 2, '/nonexistent/password: this file does not exist.'],
    ['/', 1, 'The file: this is a directory.'],
  ])('with the file %s is reported without a stack', (path, code, message) => {
    const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    let error: unknown
    try {
      readFileSync(path)
    } catch (problem) {
      error = problem
    }
    expect(reportFailure(error, { ...oneShot, json: false })).toBe(code)
    expect(said.mock.calls.join('')).toContain(message)
    said.mockRestore()
  })

  it('that is unexpected is rethrown', () => {
    const bug = new TypeError('x is not a function')
    expect(() => reportFailure(bug, { ...oneShot, json: false })).toThrow(bug)
  })
})
