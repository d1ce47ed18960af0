system:
  agents: { part: closed-clients, think: exponential(5s), calls: agent }
  agent: |
    import OpenAI from 'openai'
    const { responses } = new OpenAI({ baseURL: 'http://limits/v1', apiKey: 'none' })
    export default async () => { for (let i = 0; i < 5; i++) await responses.create({ model: 'gpt-4o', input: 'Go' }) }
  limits: { part: rate-limiter, like: openai, requestsPerMinute: 500, calls: llm }
  llm: { part: llm-server, like: hosted, outputTokens: exponential(50) }
vary: { agents.number: 5..30 step 5 }
run: { warmUp: 15s, horizon: 75s, replications: 5 }
