// Tests the display texts of trace events and reasons. Every constant in the vocabulary headers has a well-formed text,
// and every text has a constant.

#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "lab/support.h"
#include "lab/words/event_text.h"
#include "lab/words/timeline_block.h"
#include "support/registry.h"

#include <QFile>
#include <QRegularExpression>

using namespace halab;
using namespace halab::lab;

namespace {

/// Returns the values of the string constants that the header at `path` defines in the given namespace.
QStringList vocabularyConstants(
    const QString& namespaceName, const QString& path = QStringLiteral("/engine/core/host/vocabulary.h"))
{
    QFile file(QString::fromStdString(test::lab::sourceFolder()) + path);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const auto source = QString::fromUtf8(file.readAll());
    const auto begin = source.indexOf(QStringLiteral("namespace halab::%1 {").arg(namespaceName));
    const auto namespaceBody = source.mid(begin, source.indexOf(QStringLiteral("} // namespace"), begin) - begin);
    static const QRegularExpression constantPattern(QStringLiteral("char \\w+\\[\\] = \"([^\"]+)\""));
    QStringList constants;
    for (auto found = constantPattern.globalMatch(namespaceBody); found.hasNext();)
        constants << found.next().captured(1);
    return constants;
}

template <class Table> QStringList tableKeys(const Table& table)
{
    QStringList keys;
    for (const auto& [key, words] : table)
        keys << QString::fromUtf8(key.data(), qsizetype(key.size()));
    return keys;
}

QStringList sortedStrings(QStringList strings)
{
    strings.sort();
    return strings;
}

Event makeTestEvent(const char* kind, Fields fields, const char* reason = "", const char* text = "")
{
    Event event;
    event.kind = kind;
    event.fields = std::move(fields);
    event.reason = reason;
    event.text = text;
    return event;
}

} // namespace

class EventWordsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyKindAndReasonHasText()
    {
        const auto kinds = vocabularyConstants(QStringLiteral("kind")) +
            vocabularyConstants(QStringLiteral("kind"), QStringLiteral("/engine/labs/cluster/design/vocabulary.h")) +
            vocabularyConstants(QStringLiteral("kind"), QStringLiteral("/engine/labs/exercise/vocabulary.h"));
        const auto reasons = vocabularyConstants(QStringLiteral("reason"));
        QVERIFY2(kinds.size() > 50 && reasons.size() > 15, "the vocabulary could not be read");
        QCOMPARE(tableKeys(eventTemplates()), sortedStrings(kinds));
        QCOMPARE(tableKeys(reasonTexts()), sortedStrings(reasons));
        for (const auto& [kind, texts] : eventTemplates())
            QVERIFY2(!texts.text.empty(), kind.data());
        for (const auto& [reason, texts] : reasonTexts())
            QVERIFY2(!texts.label.empty() && !texts.sentence.empty(), reason.data());
    }

    /// An event without a brief text would appear as an empty block on the step's timeline.
    void timelineEventsHaveBriefText()
    {
        int timelineKindCount = 0;
        for (const auto& [kind, texts] : eventTemplates()) {
            const bool isInTimeline =
                timelineKindOf(makeTestEvent(kind.data(), {{"by", std::string("student")}})).has_value();
            QVERIFY2(!isInTimeline || !texts.brief.empty(), kind.data());
            timelineKindCount += isInTimeline;
        }
        QVERIFY(timelineKindCount > 20);
    }

    /// The brackets and braces in every event's text templates must be balanced. An unclosed bracket would swallow the
    /// rest of the text.
    void textsAreWellFormed()
    {
        static const QRegularExpression form(
            QStringLiteral("^([^\\[\\]{}]|\\{\\w+\\}|\\[([^\\[\\]{}]|\\{\\w+\\})*\\])*$"));
        for (const auto& [kind, texts] : eventTemplates())
            for (const auto text : {texts.text, texts.command, texts.brief})
                QVERIFY2(form.match(QString::fromUtf8(text.data(), qsizetype(text.size()))).hasMatch(), kind.data());
    }

    /// Every kind of event that a student can cause must have a text that describes the student's action, as in "You
    /// stopped …". This catches a new fault that lacks such a text.
    void studentActionsHaveCommandText()
    {
        int commands = 0;
        for (const auto& [kind, texts] : eventTemplates()) {
            if (!texts.text.contains("{by}") || kind == std::string_view(kind::nodeStopping))
                continue; // for a stop, nodeStopped carries the command
            auto event = makeTestEvent(kind.data(), {{"by", std::string("student")}, {"file", std::string("am.yml")}});
            event.node = "am";
            QVERIFY2(formatEventAsCommand(event).has_value(), kind.data());
            event.fields.front().second = std::string("lab");
            QVERIFY2(!formatEventAsCommand(event), kind.data());
            ++commands;
        }
        QVERIFY(commands > 8);
    }

    void formatsCommands()
    {
        const auto text = [](const char* value) { return std::string(value); };
        auto event = makeTestEvent(kind::configChanged, {{"by", text("solve")}, {"file", text("am.yml")}});
        event.node = "am-1";
        QCOMPARE(formatEventAsCommand(event).value_or(""), std::string("changed am.yml of am-1"));
        event = makeTestEvent(kind::linkChanged,
            {{"by", text("student")}, {"from", text("a")}, {"to", text("b")}, {"state", text("cut")}});
        QCOMPARE(formatEventAsCommand(event).value_or(""), std::string("cut the link from a to b"));
        QVERIFY(!formatEventAsCommand(makeTestEvent(kind::silenceExpired, {{"by", text("time")}})));
    }

    /// Event texts must name exercise steps and checks by their titles, because their IDs are internal.
    void namesStepsAndChecksByTitle()
    {
        const auto text = [](const char* value) { return std::string(value); };
        const auto format = [](const char* kind, Fields fields) {
            return QString::fromStdString(formatEventText(makeTestEvent(kind, std::move(fields))));
        };
        QCOMPARE(format(kind::stepStarted, {{"step", text("predict")}, {"title", text("Predict")}}),
            QStringLiteral("step “Predict” begins"));
        QCOMPARE(format(kind::checkChanged,
                     {{"step", text("stop")}, {"check", text("c3")}, {"verdict", text("pass")},
                         {"title", text("The alert fires")}}),
            QStringLiteral("check “The alert fires”: passed"));
    }

    /// These lines are in the output of `halab run`, and scripts may read them.
    void consoleLinesAreStable_data()
    {
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<QString>("line");
        const auto addRow = [](const Event& event, const char* line) {
            QTest::addRow("%s: %s", event.kind.c_str(), line)
                << QString::fromStdString(formatNotableEvent(event)) << QString::fromUtf8(line);
        };
        const auto text = [](const char* value) { return std::string(value); };
        addRow(makeTestEvent(kind::nodeStarted, {{"by", text("lab")}}), "is started");
        addRow(makeTestEvent(kind::nodeStopping, {{"by", text("student")}}), "is being stopped by you");
        addRow(makeTestEvent(kind::nodeKilled, {{"by", text("solve")}}), "is killed by the lab");
        addRow(makeTestEvent(kind::linkChanged,
                   {{"from", text("a")}, {"to", text("b")}, {"state", text("cut")}, {"by", text("student")}}),
            "the link from a to b is cut by you");
        addRow(makeTestEvent(kind::targetDown, {{"instance", text("a:1")}, {"error", text("refused")}}),
            "finds a:1 down: refused");
        addRow(makeTestEvent(kind::alertFiring, {{"alertname", text("Down")}, {"instance", text("a:1")}}),
            "Down for a:1 fires");
        addRow(makeTestEvent(kind::alertPending, {{"alertname", text("Down")}}), "Down is pending");
        addRow(makeTestEvent(kind::notifyWait, {{"wait", 5.0}}, "", "position 1 of 2."),
            "waits for its turn: position 1 of 2.");
        addRow(makeTestEvent(kind::notifyWait, {{"wait", 0.0}}, "", "position 0."), "");
        addRow(makeTestEvent(kind::decision, {{"outcome", text("sent")}}, reason::firstNotification, "Sent."),
            "sends: the first notification of this group");
        addRow(makeTestEvent(kind::decision, {{"outcome", text("sent")}, {"remark", text("It answered 554.")}},
                   reason::newAlerts, "Sent."),
            "sends: an alert fires that the receiver does not know about. It answered 554.");
        addRow(makeTestEvent(kind::decision, {{"outcome", text("sent")}, {"other_alerts_at", text("b")}},
                   reason::newAlerts, "Sent."),
            "sends: the log entry of b lists other alerts of this group, so this may be a repeat");
        addRow(makeTestEvent(kind::decision, {{"outcome", text("skipped")}}, reason::deduplicated, "It has told."),
            "does not send: deduplicated, a peer has sent it. It has told.");
        addRow(makeTestEvent(kind::decision, {{"outcome", text("failed")}}, reason::timedOut),
            "could not send: the flush's time ran out");
        addRow(makeTestEvent(kind::notificationReceived,
                   {{"status", text("firing")}, {"from", text("am")}, {"alertname", text("Down")},
                       {"instances", text("a:1")}}),
            "receives a firing notification from am: Down (a:1)");
        addRow(makeTestEvent(kind::labPace, {{"asked", 10.0}, {"reached", 2.0}}),
            "the lab runs at ×2: this machine is too slow for ×10");
        addRow(makeTestEvent(kind::labPace, {{"asked", 10.0}, {"reached", 10.0}}), "the lab runs at ×10 again");
        addRow(makeTestEvent(kind::scrapeOk, {{"to", text("a")}}), ""); // too frequent to print
    }
    void consoleLinesAreStable()
    {
        QFETCH(QString, expectedText);
        QFETCH(QString, line);
        QCOMPARE(expectedText, line);
    }
};

HALAB_TEST(EventWordsTest, "event_words")
#include "event_words_test.moc"
