// Tests the display texts of trace events and reasons. Every constant in the vocabulary headers has a well-formed text,
// and every text has a constant.

#include "host/reason_words.h"
#include "host/vocabulary.h"
#include "lab/support.h"
#include "lab/words/event_words.h"
#include "lab/words/story_block.h"
#include "support/registry.h"

#include <QFile>
#include <QRegularExpression>

using namespace halab;
using namespace halab::lab;

namespace {

/// Returns the values of the string constants that the header at `path` defines in the given namespace.
QStringList wordsOf(const QString& space, const QString& path = QStringLiteral("/engine/host/vocabulary.h"))
{
    QFile file(QString::fromStdString(test::lab::sourceFolder()) + path);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const auto all = QString::fromUtf8(file.readAll());
    const auto begin = all.indexOf(QStringLiteral("namespace halab::%1 {").arg(space));
    const auto part = all.mid(begin, all.indexOf(QStringLiteral("} // namespace"), begin) - begin);
    static const QRegularExpression word(QStringLiteral("char \\w+\\[\\] = \"([^\"]+)\""));
    QStringList words;
    for (auto found = word.globalMatch(part); found.hasNext();)
        words << found.next().captured(1);
    return words;
}

template <class Table> QStringList keysOf(const Table& table)
{
    QStringList keys;
    for (const auto& [key, words] : table)
        keys << QString::fromUtf8(key.data(), qsizetype(key.size()));
    return keys;
}

QStringList sorted(QStringList words)
{
    words.sort();
    return words;
}

Event eventOf(const char* kind, Fields fields, const char* reason = "", const char* text = "")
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
    void eachWordHasItsText()
    {
        const auto kinds = wordsOf(QStringLiteral("kind")) +
            wordsOf(QStringLiteral("kind"), QStringLiteral("/engine/cluster/design/vocabulary.h")) +
            wordsOf(QStringLiteral("kind"), QStringLiteral("/engine/exercise/vocabulary.h"));
        const auto reasons = wordsOf(QStringLiteral("reason"));
        QVERIFY2(kinds.size() > 50 && reasons.size() > 15, "the vocabulary could not be read");
        QCOMPARE(keysOf(eventWords()), sorted(kinds));
        QCOMPARE(keysOf(reasonWords()), sorted(reasons));
        for (const auto& [kind, words] : eventWords())
            QVERIFY2(!words.text.empty(), kind.data());
        for (const auto& [reason, words] : reasonWords())
            QVERIFY2(!words.label.empty() && !words.sentence.empty(), reason.data());
    }

    /// Without it, the event's block in the story would be empty.
    void whatIsInTheStoryHasFewWords()
    {
        int told = 0;
        for (const auto& [kind, words] : eventWords()) {
            const bool isTold = storyKindOf(eventOf(kind.data(), {{"by", std::string("student")}})).has_value();
            QVERIFY2(!isTold || !words.brief.empty(), kind.data());
            told += isTold;
        }
        QVERIFY(told > 20);
    }

    /// An unclosed bracket would swallow the rest of the text.
    void textsAreWellFormed()
    {
        static const QRegularExpression form(
            QStringLiteral("^([^\\[\\]{}]|\\{\\w+\\}|\\[([^\\[\\]{}]|\\{\\w+\\})*\\])*$"));
        for (const auto& [kind, words] : eventWords())
            for (const auto text : {words.text, words.command, words.brief})
                QVERIFY2(form.match(QString::fromUtf8(text.data(), qsizetype(text.size()))).hasMatch(), kind.data());
    }

    /// Fails if a new fault lacks its "You …" text.
    void whatSomebodyDoesIsACommand()
    {
        int commands = 0;
        for (const auto& [kind, words] : eventWords()) {
            if (words.text.find("{by}") == std::string_view::npos || kind == std::string_view(kind::nodeStopping))
                continue; // for a stop, nodeStopped carries the command
            auto event = eventOf(kind.data(), {{"by", std::string("student")}, {"file", std::string("am.yml")}});
            event.node = "am";
            QVERIFY2(commandOf(event).has_value(), kind.data());
            event.fields.front().second = std::string("lab");
            QVERIFY2(!commandOf(event), kind.data());
            ++commands;
        }
        QVERIFY(commands > 8);
    }

    void commandsAreTold()
    {
        const auto text = [](const char* value) { return std::string(value); };
        auto event = eventOf(kind::configChanged, {{"by", text("solve")}, {"file", text("am.yml")}});
        event.node = "am-1";
        QCOMPARE(commandOf(event).value_or(""), std::string("changed am.yml of am-1"));
        event = eventOf(kind::linkChanged,
            {{"by", text("student")}, {"from", text("a")}, {"to", text("b")}, {"state", text("cut")}});
        QCOMPARE(commandOf(event).value_or(""), std::string("cut the link from a to b"));
        QVERIFY(!commandOf(eventOf(kind::silenceExpired, {{"by", text("time")}})));
    }

    /// IDs are internal, and must not be shown.
    void aStepIsCalledByItsTitle()
    {
        const auto text = [](const char* value) { return std::string(value); };
        const auto told = [](const char* kind, Fields fields) {
            return QString::fromStdString(eventInWords(eventOf(kind, std::move(fields))));
        };
        QCOMPARE(told(kind::stepStarted, {{"step", text("predict")}, {"title", text("Predict")}}),
            QStringLiteral("step “Predict” begins"));
        QCOMPARE(told(kind::checkChanged,
                     {{"step", text("stop")}, {"check", text("c3")}, {"verdict", text("pass")},
                         {"title", text("The alert fires")}}),
            QStringLiteral("check “The alert fires”: passed"));
    }

    /// These lines are in the output of `halab run`, and scripts may read them.
    void theConsolesLinesStay_data()
    {
        QTest::addColumn<QString>("told");
        QTest::addColumn<QString>("line");
        const auto row = [](const Event& event, const char* line) {
            QTest::addRow("%s: %s", event.kind.c_str(), line)
                << QString::fromStdString(sentenceOf(event)) << QString::fromUtf8(line);
        };
        const auto text = [](const char* value) { return std::string(value); };
        row(eventOf(kind::nodeStarted, {{"by", text("lab")}}), "is started");
        row(eventOf(kind::nodeStopping, {{"by", text("student")}}), "is being stopped by you");
        row(eventOf(kind::nodeKilled, {{"by", text("solve")}}), "is killed by the lab");
        row(eventOf(kind::linkChanged,
                {{"from", text("a")}, {"to", text("b")}, {"state", text("cut")}, {"by", text("student")}}),
            "the link from a to b is cut by you");
        row(eventOf(kind::targetDown, {{"instance", text("a:1")}, {"error", text("refused")}}),
            "finds a:1 down: refused");
        row(eventOf(kind::alertFiring, {{"alertname", text("Down")}, {"instance", text("a:1")}}), "Down for a:1 fires");
        row(eventOf(kind::alertPending, {{"alertname", text("Down")}}), "Down is pending");
        row(eventOf(kind::notifyWait, {{"wait", 5.0}}, "", "position 1 of 2."), "waits for its turn: position 1 of 2.");
        row(eventOf(kind::notifyWait, {{"wait", 0.0}}, "", "position 0."), "");
        row(eventOf(kind::decision, {{"outcome", text("sent")}}, reason::firstNotification, "Sent."),
            "sends: the first notification of this group");
        row(eventOf(kind::decision, {{"outcome", text("sent")}, {"remark", text("It answered 554.")}},
                reason::newAlerts, "Sent."),
            "sends: an alert fires that the receiver does not know about. It answered 554.");
        row(eventOf(kind::decision, {{"outcome", text("skipped")}}, reason::deduplicated, "It has told."),
            "does not send: deduplicated, a peer has sent it. It has told.");
        row(eventOf(kind::decision, {{"outcome", text("failed")}}, reason::timedOut),
            "could not send: the flush's time ran out");
        row(eventOf(kind::notificationReceived,
                {{"status", text("firing")}, {"from", text("am")}, {"alertname", text("Down")},
                    {"instances", text("a:1")}}),
            "receives a firing notification from am: Down (a:1)");
        row(eventOf(kind::labPace, {{"asked", 10.0}, {"reached", 2.0}}),
            "the lab runs at ×2: this machine is too slow for ×10");
        row(eventOf(kind::labPace, {{"asked", 10.0}, {"reached", 10.0}}), "the lab runs at ×10 again");
        row(eventOf(kind::scrapeOk, {{"to", text("a")}}), ""); // too frequent to print
    }
    void theConsolesLinesStay()
    {
        QFETCH(QString, told);
        QFETCH(QString, line);
        QCOMPARE(told, line);
    }
};

HALAB_TEST(EventWordsTest, "event_words")
#include "event_words_test.moc"
