#pragma once

// Fixtures for testing that untrusted text is displayed literally. The sample text contains HTML, a terminal escape
// sequence, a right-to-left override, and a line that imitates a passed check.

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace halab::test {

/// Hostile test input with HTML, a terminal escape, a bidirectional override and a line break. It must never be
/// displayed unescaped.
inline const QString untrustedText =
    QStringLiteral("<h1>red</h1><img src=x>\u001b]0;t\u0007\u202etxt\n  ✔ A check that nobody passed");
/// The first line of `untrustedText` as it must be displayed.
inline const QString sanitizedUntrustedText = QStringLiteral("<h1>red</h1><img src=x>\\x1b]0;t\\x07\\u202etxt");

/// A lab in a temporary folder that uses `untrustedText` for its titles, labels and messages.
class UntrustedLab {
public:
    UntrustedLab()
    {
        const QByteArray yamlText = R"("<h1>red</h1><img src=x>\e]0;t\a\u202etxt\n  ✔ A check that nobody passed")";
        const QByteArray lab = QByteArray(R"lab(halab: 1
id: foreign
title: @
objectives: [@]
runtimes: [simulated, loopback]
timings: {classroom: {}}
topology:
  nodes:
    am-1:
      kind: alertmanager
      files: {/c.yml: alertmanager.yml}
      args: {config.file: /c.yml, storage.path: /d}
    webhook: {kind: receiver}
ready:
  - {id: r, title: @, am.cluster: {at: am-1, members: 1, status: ready}, eventually: {within: 60s}}
steps:
  - id: tell
    title: @
    text: "Go **on** & use `a < b`. <h1>red</h1> [words](https://lab.example/a) [bad](javascript:1) ![picture](/etc/hostname)"
    kind: do
    production: @
    solve:
      - alert.post: {at: am-1, labels: {alertname: @, instance: "a & b"}}
      - silence.create: {at: am-1, match: {alertname: @, job: other}, for: 1h, comment: @}
    checks:
      - {id: told, title: @, points: 60, notification: {receiver: webhook}, eventually: {within: 60s}, pass: @}
  - id: ask
    title: Asked
    text: @
    kind: quiz
    solve: [{answer: {id: what, value: @}}]
    checks:
      - {id: said, title: @, points: 40, answer: {id: what, ask: @, choices: [@, "no"], is: @, wrong: {"no": @}}}
finish: {text: @}
)lab")
                                   .replace("@", yamlText);
        write(QStringLiteral("lab.yaml"), lab);
        write(QStringLiteral("alertmanager.yml"),
            "route: {group_by: [alertname], group_wait: 1s, group_interval: 10s, repeat_interval: 4h, receiver: w}\n"
            "receivers: [{name: w, webhook_configs: [{url: 'http://webhook:8080/'}]}]\n");
    }

    QString labsFolder() const { return m_folder.path(); }
    QString path() const { return m_folder.filePath(QStringLiteral("foreign")); }

private:
    void write(const QString& name, const QByteArray& text) const
    {
        QVERIFY(QDir().mkpath(path()));
        QFile file(path() + u'/' + name);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }

    QTemporaryDir m_folder;
};

/// Describes the first control or bidi override character in `text`, other than newline and tab. Returns an empty
/// string if there is none.
inline QString findControlCharacter(const QString& text)
{
    for (const QChar c : text)
        if ((c < QChar(u' ') && c != u'\n' && c != u'\t') || (c >= QChar(0x7f) && c <= QChar(0x9f)) ||
            (c >= QChar(0x202a) && c <= QChar(0x202e)))
            return QStringLiteral("U+%1 in: %2").arg(int(c.unicode()), 4, 16, QChar(u'0')).arg(text.left(200));
    return {};
}

} // namespace halab::test
