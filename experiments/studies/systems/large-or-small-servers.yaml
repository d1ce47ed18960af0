# yaml-language-server: $schema=../study.schema.json
title: One large LLM server, or two small ones?
question: Eight GPUs can run one copy of Llama 70B, or two copies on four GPUs each. Which answers sooner, and which handles more?
description: >-
  A server on twice the GPUs (tensor parallelism) is less than twice as fast, because its GPUs must exchange their results. So it
  answers sooner under a light load, and saturates earlier. That holds for a chat, and for a guardrail model that answers with one
  token, for which it has been measured. The server on eight GPUs is scaled from the one on four by data sheets, and is not fitted
  to that measurement. The length of the chat's answers is ours, and so are the limits of a step, which holds one prompt.
  With vLLM's larger defaults, the large server saturates at 11 requests per second, and the two small ones at 12.
system:
  users: { part: open-clients, rate: 4/s, promptTokens: 2048, outputTokens: 200, calls: router }
  router: { part: balancer, policy: least-loaded, calls: server }
  server: { part: llm-server, like: llama-3.1-70b-4xh100, copies: 2, maxSequences: 128, maxBatchTokens: 2048 }
vary:
  users.rate: [1, 4, 6, 8, 9, 10, 11, 16]
  users.outputTokens: [200, 1]
  server.copies: [1, 2]
# `meanwhile run` does not derive values: for the large server, set server.like as well as server.copies.
derive:
  server.like: "server.copies == 1 ? 'llama-3.1-70b-8xh100' : 'llama-3.1-70b-4xh100'"
run: { warmUp: 1min, horizon: 5min, replications: 8 }
accept:
  overloaded-part: the highest loads measure the capacity
  short-run: above capacity there is no steady state
measure: [users.meanLatency, users.throughput, server.meanFirstToken]
charts:
  - id: chat
    kind: line
    title: Answers of 200 tokens, from eight GPUs as one server or as two
    x: users.rate
    y: users.meanLatency
    by: server.copies
    where: { users.outputTokens: [200], users.rate: [1, 4, 6, 8, 9, 10] }
    band: ci
    xLabel: Load (requests/s)
  - id: guardrail
    kind: line
    title: Answers of one token, from eight GPUs as one server or as two
    x: users.rate
    y: users.meanLatency
    by: server.copies
    where: { users.outputTokens: [1], users.rate: [1, 4, 6, 8, 9, 10, 11] }
    band: ci
    xLabel: Load (requests/s)
claims:
  - claim: For answers of one token, two small servers handle 18.1 % more requests than one large one.
    expect: users.throughput[server.copies == 2] == 1.181 * users.throughput[server.copies == 1]
    at: users.rate == 16 and users.outputTokens == 'deterministic(1)'
    within: 3%
    source: FP8 Makes Prefill Collective-Bound on H100, poster at ISC High Performance 2026; Llama 3.3 70B in BF16, 2,048 tokens
  - claim: Under a light load the large server has the first token sooner.
    expect: server.meanFirstToken[server.copies == 1] < server.meanFirstToken[server.copies == 2]
    at: users.rate <= 6
    source: The same poster; Zhong et al., DistServe, OSDI 2024, section 3.1
  - claim: For answers of one token, the large server is an M/D/1 queue with a service time of 84.1 ms.
    expect: users.meanLatency[server.copies == 1] == 11.3ms + 84.1ms + users.rate * 84.1ms ** 2 / (2 * (1 - users.rate * 84.1ms))
    at: users.rate <= 6 and users.outputTokens == 'deterministic(1)'
    within: 10%
    source: Zhong et al., DistServe, OSDI 2024, equation 3, with the preset's time of a full step and 11.3 ms before the queue
  - claim: At 11 requests per second two small servers answer sooner.
    expect: users.meanLatency[server.copies == 2] < users.meanLatency[server.copies == 1]
    at: users.rate == 11
    source: A speed-up of 1.7 leaves the large server 15 % less capacity, and waits grow without bound as that is reached
lesson:
  name: Large or small servers
  teaser: Twice the GPUs are not twice as fast
  headline: Eight GPUs run two copies of a model. Would one large copy be better?
  story: Each of two servers has four GPUs. At 4 requests per second, an answer takes 4.8 seconds.
  picture: { overTime: [users.meanLatency] }
  objective: users.meanLatency < 4s
  try: Run one server on all eight GPUs. Does it answer sooner? And at 11 requests per second?
  set: { server.copies: 1 }
  whatIf: What if one server has all eight GPUs?
  verdict: An answer takes 3.3 seconds.
  answer: >-
    But twice the GPUs are less than twice as fast. The large server saturates at 9.7 requests per second, where the two small ones
    handle 11.5. Choose it for latency, and them for throughput.
  source:
    text: Zhong et al., DistServe, OSDI 2024
    url: https://arxiv.org/abs/2401.09670
