#pragma once

// A minimal two-step lab for tests.

#include <QDir>
#include <QFile>

namespace halab::test {

/// Writes a lab to `folder`: stop the webhook for 40 points, and start it again for 60. `extraYaml` is appended to its
/// lab.yaml. Returns false on failure.
inline bool writeSmallLab(const QString& folder, const QByteArray& extraYaml = {})
{
    QFile file(folder + QStringLiteral("/lab.yaml"));
    return QDir().mkpath(folder) && file.open(QIODevice::WriteOnly) && file.write(R"(halab: 2
id: small
title: Off and on
level: beginner
minutes: 2
runtimes: [loopback, simulated]
seed: 1
timings: {workshop: {}}
topology:
  nodes:
    webhook: {kind: receiver}
ready:
  - {id: up, title: the webhook is running, node: {name: webhook, state: running}, eventually: {within: 10s}}
steps:
  - id: stop
    title: Stop the webhook
    text: Click **webhook**, then **Stop**.
    kind: do
    anchor: {kind: node.stopped, at: webhook}
    solve: [{stop: {node: webhook}}]
    checks:
      - {id: stopped, title: It has stopped, points: 40, node: {name: webhook, state: stopped}, eventually: {within: 5s}}
  - id: start
    title: Start it again
    text: Click **webhook**, then **Start**.
    kind: do
    anchor: {kind: node.started, at: webhook}
    solve: [{start: {node: webhook}}]
    checks:
      - {id: started, title: It is running, points: 60, node: {name: webhook, state: running}, eventually: {within: 5s}}
finish: {text: That was all.}
grading: {pass: 70}
)" + extraYaml) > 0;
}

} // namespace halab::test
