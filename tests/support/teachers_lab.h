#pragma once

// A teacher-written lab for tests, with two questions worth 40 and 60 points. It has the same ID as a built-in lab.

#include <QDir>
#include <QFile>
#include <QString>

namespace halab::test {

inline QByteArray teachersLabYaml()
{
    return "halab: 2\nid: silence-sync\ntitle: Our pager\nminutes: 2\nruntimes: [loopback, simulated]\nseed: 1\n"
           "timings: {classroom: {}}\n"
           "topology:\n  nodes:\n    webhook: {kind: receiver}\n"
           "    alertmanager-1:\n      kind: alertmanager\n      files: {/etc/am.yml: am.yml}\n"
           "      args: {config.file: /etc/am.yml, cluster.listen-address: ''}\n"
           "ready:\n  - {id: up, title: up, node: {name: webhook, state: running}, eventually: {within: 10s}}\n"
           "steps:\n"
           "  - id: who\n    title: Who is paged\n    text: Read the route.\n    kind: explain\n"
           "    solve: [{answer: {id: who, value: team}}]\n    checks:\n"
           "      - id: c1\n        title: Who\n        points: 40\n        pass: The route says so.\n"
           "        answer: {id: who, ask: 'Who is paged?', choices: {team: Our team, none: Nobody}, is: team,"
           " wrong: {none: The route has a receiver.}}\n"
           "  - id: when\n    title: When it happens\n    text: Think of the night.\n    kind: explain\n"
           "    solve: [{answer: {id: when, value: always}}]\n    checks:\n"
           "      - id: c2\n        title: When\n        points: 60\n        pass: Nothing mutes it.\n"
           "        answer: {id: when, ask: 'At which time?', choices: {always: Always, day: By day}, is: always,"
           " wrong: {day: The route has no times.}}\n"
           "finish: {text: That was all.}\ngrading: {pass: 70}\n";
}

/// Writes the lab and its files to `folder`. Returns false on failure.
inline bool writeTeachersLab(
    const QString& folder, const QByteArray& labYaml = teachersLabYaml(), const QByteArray& extraAlertmanagerYaml = {})
{
    const auto write = [&](const char* name, const QByteArray& text) {
        QFile file(folder + u'/' + QLatin1String(name));
        return file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
    };
    return QDir().mkpath(folder) && write("lab.yaml", labYaml) && write("notes.md", "For the teacher alone.\n") &&
        write("am.yml",
            "route: {receiver: team}\nreceivers:\n  - name: team\n    webhook_configs: [{url: "
            "'http://webhook:8080/'}]\n" +
                extraAlertmanagerYaml);
}

} // namespace halab::test
