// Tests parsing single Alertmanager log lines, in the formats of different versions and with the prefixes that log
// tools add.

#include "base/text.h"
#include "explain/file_names.h"
#include "explain/log_facts.h"
#include "explain/log_lines.h"
#include "explain/saved_lines.h"
#include "support/registry.h"

namespace history = halab::explain;

class LinesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void lines_data()
    {
        QTest::addColumn<std::string>("line");
        QTest::addColumn<std::string>("fact");
        const auto row = [](const char* name, const char* line, const char* fact) {
            QTest::newRow(name) << std::string(line) << std::string(fact);
        };
        halab::test::tellLogLines(row);
    }

    static void lines()
    {
        QFETCH(std::string, line);
        QFETCH(std::string, fact);
        QCOMPARE(told(line), fact);
    }

    static void members_data()
    {
        QTest::addColumn<std::string>("path");
        QTest::addColumn<std::string>("member");
        const auto row = [](const char* path, const char* member) {
            QTest::newRow(path) << std::string(path) << std::string(member);
        };
        row("alertmanager-1.log", "alertmanager-1");
        row("/var/log/am.example.com.log.2", "am.example.com");
        row("mon1/alertmanager.log", "mon1");
        row("mon1/data/nflog", "mon1");
        row("data/nflog", "alertmanager");
        row("../am-2.nflog", "am-2");
        row("logs/am-2.log-20261220.gz", "am-2");
        row("am-2.log.3.zst", "am-2");
        row("am-2/alertmanager.stderr.0", "am-2"); // Nomad's file naming
        row("/var/log/pods/monitoring_am-0_6fd2c1d0-0b0f-4c9c-9d5f-2f3a1c0e7b11/alertmanager/0.log", "am-0");
    }

    static void members()
    {
        QFETCH(std::string, path);
        QFETCH(std::string, member);
        QCOMPARE(history::memberNamed(path), member);
    }

private:
    /// Returns a summary of the event parsed from `text`, an empty string if it has none, or "no line" if it is not a
    /// log line.
    static std::string told(const std::string& text)
    {
        std::optional<history::SavedLine> line;
        history::eachSavedLine(text, [&](const history::SavedLine& saved) { line = saved; });
        if (!line)
            return "no line";
        const auto fact = history::readFact(line->line);
        if (!fact)
            return {};
        static const std::map<history::What, std::string> words{{history::What::AlertCame, "came"},
            {history::What::Flushed, "flushed"}, {history::What::Sent, "sent"}, {history::What::EntryCame, "entry"},
            {history::What::PeerSeen, "seen"}, {history::What::PeerGone, "gone"},
            {history::What::PeerSuspected, "suspected"}, {history::What::UdpBlocked, "no udp"},
            {history::What::KeptSilent, "silent"}, {history::What::GaveUp, "gave up"},
            {history::What::Started, "started"}};
        auto out = words.at(fact->what);
        const auto add = [&out](const std::string& word) { out += word.empty() ? "" : " " + word; };
        add(fact->number > 0 ? std::to_string(fact->number) : "");
        add(fact->target.group);
        add(fact->target.receiver);
        add(fact->target.integration);
        for (const auto& alert : fact->alerts) {
            add(alert.name);
            add(alert.id);
            add(alert.isFiring ? "" : "resolved");
        }
        add(fact->peer);
        if (fact->took)
            add(std::to_string(fact->took->count() / 1'000'000) + "ms");
        if (fact->entry)
            add(std::to_string(fact->entry->firing.size()) + " firing, for " +
                std::to_string((fact->entry->expires - fact->entry->at).count() / 1'000'000'000) + " s");
        add(fact->text.empty() ? "" : "(" + fact->text + ")");
        add(line->origin.empty() ? "" : "by " + halab::joined(line->origin, " in "));
        return out;
    }
};

HALAB_TEST(LinesTest, "lines")
#include "lines_test.moc"
