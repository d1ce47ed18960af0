# yaml-language-server: $schema=../study.schema.json
title: What do a few long prompts do to a chat on the same server?
question: Three prompts in 100 are documents of 30,000 tokens. Does chunked prefill protect the chat, or does it take a second server?
description: >-
  Chunked prefill cuts a long prompt into steps of at most maxBatchTokens, and each step also advances the answers in progress, so
  that they do not stall. New requests still wait until the long prompt is through, and a smaller token budget makes that longer.
  With a budget of 32,768 no prompt is cut. If the chat's server accepts only short contexts, the gateway passes the documents
  on to a second one. The traffic is ours, and the time of a prefill follows from data sheets.
system:
  users:
    part: open-clients
    rate: 3/s
    class: { chat: 97%, document: 3% }
    promptTokens: 500
    outputTokens: 200
    byClass: { document: { promptTokens: 30000 } }
    calls: gateway
  gateway: { part: fallback, calls: [chatServer, documentServer] }
  chatServer: { part: llm-server, like: llama-3.1-70b-4xh100, maxBatchTokens: 2048, maxContext: 32768 }
  documentServer: { part: llm-server, like: llama-3.1-70b-4xh100 }
vary:
  chatServer.maxBatchTokens: [256, 512, 2048, 8192, 32768]
  chatServer.maxContext: [32768, 4096]
run: { warmUp: 30s, horizon: 630s, replications: 8 }
measure: [chatServer.chat.meanFirstToken, chatServer.chat.p99FirstToken, chatServer.chat.p99.9TokenGap, users.document.meanLatency]
charts:
  - id: first-token
    kind: line
    title: The chat waits behind documents, unless its server refuses them
    x: chatServer.maxBatchTokens
    y: chatServer.chat.p99FirstToken
    by: chatServer.maxContext
    band: ci
    xScale: log
    yScale: log
    xLabel: Token budget of a step
    yLabel: Time to first token, p99 (s)
  - id: stalls
    kind: line
    title: A smaller token budget shortens the stalls within an answer
    x: chatServer.maxBatchTokens
    y: chatServer.chat.p99.9TokenGap
    by: chatServer.maxContext
    band: ci
    xScale: log
    yScale: log
    xLabel: Token budget of a step
    yLabel: Time between tokens, p99.9 (s)
claims:
  - claim: A document that is not cut into chunks stalls the answers in progress for its whole prefill.
    expect: chatServer.chat.p99.9TokenGap > 1.79s
    at: chatServer.maxBatchTokens == 32768 and chatServer.maxContext == 32768
    source: Agrawal et al., Sarathi-Serve, OSDI 2024; 30,000 tokens at 59.7 us each
  - claim: The token budget bounds the time between two tokens.
    expect: chatServer.chat.p99.9TokenGap < 30ms + chatServer.maxBatchTokens * 88.2us
    source: >-
      Agrawal et al., Sarathi-Serve, OSDI 2024; a step takes at most 30 ms for the weights and the contexts, and 88.2 us for each
      token at the end of a document
  - claim: Whatever the budget, more than one chat in a hundred waits over a second behind a document.
    expect: chatServer.chat.p99FirstToken > 1s
    at: chatServer.maxContext == 32768
    source: >-
      Poisson arrivals see time averages. With 0.09 documents a second of at least 1.79 s each, a prefill has more than 1 s to go for
      at least 7 % of the time
  - claim: A small budget delays the first token.
    expect: >-
      chatServer.chat.meanFirstToken[chatServer.maxBatchTokens == 512] >
      chatServer.chat.meanFirstToken[chatServer.maxBatchTokens == 8192]
    at: chatServer.maxContext == 32768
    source: vLLM documentation, Optimization and Tuning
  - claim: On a server without documents, 99 chats in 100 start within 0.3 s.
    expect: chatServer.chat.p99FirstToken < 300ms
    at: chatServer.maxContext == 4096 and chatServer.maxBatchTokens >= 512
    source: A step with a chat's prompt takes 47 ms, and fewer than one request in a hundred finds four such steps ahead of it
lesson:
  name: Long prompts
  teaser: One document holds up every chat behind it
  headline: A few prompts are long documents. How long does the chat wait?
  story: >-
    Chunked prefill keeps the answers in progress going while the server reads a document of 30,000 tokens. But new chats wait
    until it is through: one in a hundred sees nothing for 4 seconds.
  picture: { overTime: [chatServer.chat.meanFirstToken] }
  objective: chatServer.chat.p99FirstToken < 500ms
  try: Limit the server to contexts of 4,096 tokens, so that the gateway sends documents to a second one. How long do chats wait?
  set: { chatServer.maxContext: 4096 }
  whatIf: What if documents go to a second server?
  verdict: 99 in 100 start within 0.15 seconds.
  answer: >-
    No chat is queued behind a document any more. Smaller chunks would not do that: with 512 tokens a step the answers flow more
    evenly, but chats wait even longer for them to start.
  source:
    text: TNG, How Long Prompts Block Other Requests, 2025
    url: https://huggingface.co/blog/tngtech/llm-performance-blocked-by-long-prompts
