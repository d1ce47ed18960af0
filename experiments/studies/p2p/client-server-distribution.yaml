# yaml-language-server: $schema=../study.schema.json
model: p2p/client-server-distribution
title: A flash crowd served by one server
question: How does download time grow with the size of the crowd, and does it help to limit concurrent downloads?
fix:
  arrivals: flash-crowd
  fileSize: 25.6MB
  serverUpload: 1200kbps
vary:
  clients: [10, 20, 40, 80, 160, 320]
  slots: [unlimited, 10, 1]
opening: { clients: 80 }
run:
  horizon: Infinity
  replications: 5
measure: [meanDownload, makespan, lowerBound, uploadUse]
charts:
  - id: mean
    title: Mean download time
    kind: line
    x: clients
    y: meanDownload
    by: slots
    xScale: log
    yScale: log
    overlay: theory
    size: acm-column
  - id: makespan
    title: Time until all have the file
    kind: line
    x: clients
    y: [makespan, lowerBound]
    yLabel: Time (s)
    where: { slots: unlimited }
    xScale: log
    yScale: log
    size: acm-column
