// Tests parsing single Alertmanager log lines, in the formats of different versions and with the prefixes that log
// tools add.

#include "base/text.h"
#include "explain/log_lines.h"
#include "explain/logs/file_names.h"
#include "explain/logs/history_event_parser.h"
#include "explain/logs/saved_lines.h"
#include "support/registry.h"

namespace history = halab::explain;

class LinesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void parsesLogLine_data()
    {
        QTest::addColumn<std::string>("line");
        QTest::addColumn<std::string>("expectedSummary");
        const auto addRow = [](const char* name, const char* line, const char* fact) {
            QTest::newRow(name) << std::string(line) << std::string(fact);
        };
        halab::test::forEachLogLineCase(addRow);
    }

    static void parsesLogLine()
    {
        QFETCH(std::string, line);
        QFETCH(std::string, expectedSummary);
        QCOMPARE(summarizeLine(line), expectedSummary);
    }

    static void derivesMemberNameFromPath_data()
    {
        QTest::addColumn<std::string>("path");
        QTest::addColumn<std::string>("member");
        const auto addRow = [](const char* path, const char* member) {
            QTest::newRow(path) << std::string(path) << std::string(member);
        };
        addRow("alertmanager-1.log", "alertmanager-1");
        addRow("/var/log/am.example.com.log.2", "am.example.com");
        addRow("mon1/alertmanager.log", "mon1");
        addRow("mon1/data/nflog", "mon1");
        addRow("data/nflog", "alertmanager");
        addRow("../am-2.nflog", "am-2");
        addRow("logs/am-2.log-20261220.gz", "am-2");
        addRow("am-2.log.3.zst", "am-2");
        addRow("am-2/alertmanager.stderr.0", "am-2"); // Nomad's file naming
        addRow("/var/log/pods/monitoring_am-0_6fd2c1d0-0b0f-4c9c-9d5f-2f3a1c0e7b11/alertmanager/0.log", "am-0");
    }

    static void derivesMemberNameFromPath()
    {
        QFETCH(std::string, path);
        QFETCH(std::string, member);
        QCOMPARE(history::memberNameFromPath(path), member);
    }

private:
    /// Parses the log line `text` and returns a summary of its event, e.g. "sent 1 team webhook[0]". Returns an empty
    /// string if the line contains no known event. Returns "no line" if `text` is not a log line.
    static std::string summarizeLine(const std::string& text)
    {
        std::optional<history::SavedLine> line;
        history::forEachSavedLine(text, [&](const history::SavedLine& saved) { line = saved; });
        if (!line)
            return "no line";
        const auto event = history::parseHistoryEvent(line->line);
        if (!event)
            return {};
        static const std::map<history::HistoryEventKind, std::string> kindNames{
            {history::HistoryEventKind::AlertReceived, "came"}, {history::HistoryEventKind::Flushed, "flushed"},
            {history::HistoryEventKind::Sent, "sent"}, {history::HistoryEventKind::EntryReceived, "entry"},
            {history::HistoryEventKind::PeerJoined, "seen"}, {history::HistoryEventKind::PeerLeft, "gone"},
            {history::HistoryEventKind::PeerSuspected, "suspected"}, {history::HistoryEventKind::UdpBlocked, "no udp"},
            {history::HistoryEventKind::Skipped, "silent"}, {history::HistoryEventKind::GaveUp, "gave up"},
            {history::HistoryEventKind::Started, "started"}};
        auto out = kindNames.at(event->kind);
        const auto appendWord = [&out](const std::string& word) { out += word.empty() ? "" : " " + word; };
        appendWord(event->number > 0 ? std::to_string(event->number) : "");
        appendWord(event->target.group);
        appendWord(event->target.receiver);
        appendWord(event->target.integration);
        for (const auto& alert : event->alerts) {
            appendWord(alert.name);
            appendWord(alert.fingerprint);
            appendWord(alert.isFiring ? "" : "resolved");
        }
        appendWord(event->peer);
        if (event->duration)
            appendWord(std::to_string(event->duration->count() / 1'000'000) + "ms");
        if (event->entry)
            appendWord(std::to_string(event->entry->firing.size()) + " firing, for " +
                std::to_string((event->entry->expires - event->entry->at).count() / 1'000'000'000) + " s");
        appendWord(event->text.empty() ? "" : "(" + event->text + ")");
        appendWord(line->origin.empty() ? "" : "by " + halab::joined(line->origin, " in "));
        return out;
    }
};

HALAB_TEST(LinesTest, "lines")
#include "lines_test.moc"
