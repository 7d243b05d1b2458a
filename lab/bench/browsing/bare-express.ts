/** A process in which Express answers every item with the same JSON. Its argument is that JSON. */
import type { AddressInfo } from 'node:net'
import process from 'node:process'
import express from 'express'

const item: unknown = JSON.parse(process.argv[2] ?? '')
const app = express()
app.get('/v1/items/:id', (_request, response) => {
  response.json(item)
})
const server = app.listen(0, '127.0.0.1', () => {
  process.send?.(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
})
process.once('disconnect', () => process.exit())
