// Tests the diagnosis of problems other than duplicate notifications, and the handling of long logs.

#include "base/json.h"
#include "base/text.h"
#include "explain/alertmanager_log.h"
#include "explain/logs/files.h"
#include "explain/report.h"
#include "prometheus/rules/heartbeat.h"
#include "support/registry.h"

#include <random>

class QuestionsTest : public QObject {
    Q_OBJECT

    using LogBuilder = halab::test::AlertmanagerLogBuilder;
    using FileContents = std::map<std::string, std::string>;

    inline static const std::string shopGroupKey = "{}:{job=\"shop\"}";
    inline static const std::string firingAlert = "Slow[1234abc][active]", resolvedAlert = "Slow[1234abc][resolved]";

    static halab::Result<halab::explain::ClusterHistory> readHistory(const FileContents& files,
        const halab::explain::LogReadLimits& limits = {}, const halab::explain::LogTimeRange& range = {})
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = files});
        std::vector<std::string> names;
        for (const auto& [name, text] : files)
            names.push_back(name);
        return halab::explain::readFiles(host.disk(), names, limits, range);
    }
    static QString reportText(halab::Result<halab::explain::ClusterHistory> clusterHistory)
    {
        if (!clusterHistory)
            return QString::fromStdString(clusterHistory.error().toString());
        const auto report = halab::explain::explain(std::move(*clusterHistory));
        if (!halab::json::parse(halab::explain::writeJson(report)))
            return "no JSON";
        return QString::fromStdString(halab::joined(halab::explain::writeText(report), "\n"));
    }
    /// Returns the time `second` seconds after 10:00, the start of the generated logs.
    static halab::Time logTime(int second) { return halab::Time{std::chrono::seconds{1'797'588'000 + second}}; }

    static std::string joinFailureLine(const std::string& error)
    {
        return "level=warn component=cluster msg=refresh result=failure err=" +
            LogBuilder::quoted("1 error occurred: * Failed to join peer:9093: " + error);
    }
    static LogBuilder logWithNotification(const std::string& peerName = "A")
    {
        return LogBuilder()
            .start(1, peerName)
            .alert(5, firingAlert)
            .flush(10, shopGroupKey, firingAlert)
            .notifiedForGroup(10, shopGroupKey);
    }
    static LogBuilder logWithReload()
    {
        return logWithNotification()
            .line(30, "component=configuration msg=\"Completed loading of configuration file\"")
            .alert(30, firingAlert);
    }

private Q_SLOTS:
    static void reportContainsExpectedPhrases_data()
    {
        QTest::addColumn<QStringList>("logs");
        QTest::addColumn<QStringList>("parts"); // a leading ! marks a phrase that must not appear
        const auto addRow = [](const char* name, const std::vector<LogBuilder>& logs, const QStringList& parts) {
            QStringList texts;
            for (const auto& log : logs)
                texts << QString::fromStdString(log.text());
            QTest::newRow(name) << texts << parts;
        };
        for (const auto& [error, advice] :
            std::map<const char*, const char*>{{"received invalid msgType (72)", "web port"},
                {"lookup peer: no such host", "does not resolve"}, {"connect: connection refused", "Nothing listens"},
                {"i/o timeout", "firewall"}, {"EOF", "--cluster.label"}})
            addRow(error,
                {LogBuilder().start(1, "A").line(16, joinFailureLine(error)).line(31, joinFailureLine(error))},
                {"could not join the peer peer:9093", "2 times", advice});
        addRow("a peer that starts later",
            {LogBuilder().start(1, "A").line(1, joinFailureLine("connection refused")).peerEvent(3, "B")}, {"!join"});
        const std::string label = "level=debug component=cluster msg=" +
            LogBuilder::quoted(
                "[ERR] memberlist: discarding packet with unacceptable label \"blue\": from=10.0.0.2:9094");
        addRow("another label", {logWithNotification("A").line(11, label), logWithNotification("B")},
            {"cluster label \"blue\"", "prevent this: Give all Alertmanagers of one cluster the same --cluster.label"});
        const auto withResolvedNotification = [](LogBuilder log) {
            return log.flush(300, shopGroupKey, resolvedAlert).notifiedForGroup(300, shopGroupKey);
        };
        addRow("it ran out", {withResolvedNotification(logWithNotification().alert(60, firingAlert))},
            {"only ran out", "last received it 4 min"});
        const auto countOnlyFlushLine =
            "level=debug component=dispatcher msg=flushing aggrGroup=" + LogBuilder::quoted(shopGroupKey) +
            " numAlerts=1 alerts=\"Slow: 1\"";
        addRow("only the peer's log entry shows that it ran out",
            {LogBuilder()
                    .start(1, "A")
                    .alert(5, firingAlert)
                    .line(10, countOnlyFlushLine)
                    .notifiedForGroup(10, shopGroupKey)
                    .line(300, countOnlyFlushLine)
                    .notifiedForGroup(300, shopGroupKey),
                LogBuilder()
                    .start(1, "B")
                    .gossipEntry(10.1, 10, shopGroupKey)
                    .gossipEntry(300.1, 300, shopGroupKey, "team", "resolved_alerts:17276406486253991185 ")},
            {"only ran out"});
        addRow("the snapshot cannot be saved",
            {logWithNotification()
                    .line(20, "level=info msg=\"Running maintenance failed\" err=\"no space left on device\"")
                    .start(30, "B")
                    .alert(35, firingAlert)
                    .flush(40, shopGroupKey, firingAlert)
                    .notifiedForGroup(40, shopGroupKey)},
            {"could not save", "no space left on device", "prevent this: Make --storage.path writable"});
        addRow("the clock of Prometheus is ahead",
            {withResolvedNotification(logWithNotification().alert(290, firingAlert)).alert(350, resolvedAlert)},
            {"are resolved", "!ran out"});
        addRow("it was resolved", {withResolvedNotification(logWithNotification().alert(200, resolvedAlert))},
            {"are resolved", "!ran out"});
        addRow("a failure without a group", {LogBuilder().start(1, "").line(40, halab::test::connectionRefusedLine)},
            {"gave up notifying team (webhook[0])", "connection refused", "!no notification and"});
        addRow("the attempts of 0.28 at info",
            {LogBuilder()
                    .start(1, "")
                    .line(20, halab::test::attemptTimedOutLine)
                    .line(40, halab::test::gaveUpAfterTimeoutLine)
                    .line(41, halab::test::attemptTimedOutLine)},
            {"at least 4 attempts by", "!gave up notifying"});
        const std::string sendErrorLine =
            "level=error component=notifier msg=\"Error sending alerts\" "
            "alertmanager=http://am:9093/api/v2/alerts count=7 err=\"context deadline exceeded\"";
        const std::string queueFullLine =
            "level=warn component=notifier msg=\"Alert notification queue full, dropping alerts\" ";
        addRow("a Prometheus",
            {LogBuilder().line(1, sendErrorLine).line(2, sendErrorLine).line(3, queueFullLine + "num_dropped=30")},
            {"1 Prometheus server", "could not send 14 alerts to http://am:9093", "dropped 30 alerts",
                "share this queue", "!Alertmanager:", "!debug"});
        addRow("a Prometheus 3.13 beside an Alertmanager",
            {LogBuilder().line(3, queueFullLine + "alertmanager=http://am/ count=5"), logWithNotification()},
            {"1 Alertmanager: 1", "1 Prometheus server: 0", "only for http://am/", "notified once"});
        for (const auto& group : {std::string("{}/{tier=\"1\"}:{job=\"shop\"}"), std::string("{}:{zone=\"a\"}")})
            addRow(group.c_str(), {logWithReload().flush(30, group, firingAlert).notifiedForGroup(30, group)},
                {"loaded a configuration that puts the alert into another group"});
        addRow("a renamed receiver", {logWithReload().flush(30, shopGroupKey, firingAlert).notified(30, "crew")},
            {"leads to crew. Before, they had been sent to team"});
        const auto withRestartAndDuplicate = [](LogBuilder log) {
            return log.start(60, "A")
                .alert(65, firingAlert)
                .flush(70, shopGroupKey, firingAlert)
                .notifiedForGroup(70, shopGroupKey);
        };
        addRow("the stop of 0.34",
            {withRestartAndDuplicate(logWithNotification().line(20, "level=INFO msg=\"Shutting down gracefully\""))},
            {"restarted without its notification log", "!crashed"});
        addRow("a kill", {withRestartAndDuplicate(logWithNotification())}, {"crashed", "!storage.path"});
    }
    static void reportContainsExpectedPhrases()
    {
        QFETCH(QStringList, logs);
        QFETCH(QStringList, parts);
        FileContents files;
        for (const auto& log : logs)
            files.emplace(std::to_string(files.size()) + "-x.log", log.toStdString());
        const auto output = reportText(readHistory(files));
        for (const auto& part : parts)
            QVERIFY2(part.startsWith('!') ? !output.contains(part.mid(1)) : output.contains(part),
                qPrintable(part + "\n" + output));
    }

    /// After a parser stage, Loki adds each line's fields to its labels. The label `node` then names a peer, not a
    /// host.
    static void findsMemberNameAmongParsedLokiLabels()
    {
        for (const std::string memberLabel : {"pod", "host"}) {
            FileContents exports;
            for (const std::string name : {"east", "west"}) {
                const auto log = logWithNotification(name + "-id").text();
                for (const auto& rawLine : QString::fromStdString(log).trimmed().split('\n')) {
                    const auto line = rawLine.toStdString(), time = line.substr(3, 24);
                    const auto labels = "{\"msg\":\"a|b\",\"node\":\"x" + time + "\",\"ts\":\"" + time + "\",\"" +
                        memberLabel + "\":\"" + name + "\"}";
                    exports["a.jsonl"] += "{\"labels\":" + labels + ",\"line\":" + halab::json::quote(line) + "}\n";
                    exports["a.txt"] += time + " {caller=\"a|b\", level=\"debug\", msg=\"x\", node=\"x" + time +
                        "\", " + memberLabel + "=\"" + name + "\", ts=\"" + time + "\"} " + line + "\n";
                }
            }
            for (const auto& exportFile : exports) {
                const auto output = reportText(readHistory({exportFile}));
                QVERIFY2(output.contains("west did not see east"), qPrintable(output));
            }
        }
    }

    static void acceptsCarriageReturnLineEndings()
    {
        auto text = logWithNotification().text();
        const auto baseline = reportText(readHistory({{"a.log", text}}));
        std::ranges::replace(text, '\n', '\r');
        QCOMPARE(reportText(readHistory({{"a.log", text}})), baseline);
    }

    static void readsSilencesFromApiResponse()
    {
        const auto reportWithSilence = [](const std::string& value) {
            return reportText(readHistory({{"a.log",
                                               LogBuilder()
                                                   .start(1, "A")
                                                   .alert(5, firingAlert)
                                                   .flush(10, shopGroupKey, firingAlert)
                                                   .alert(90, firingAlert)
                                                   .text()},
                {"list.json",
                    "[{\"id\":\"1\",\"createdBy\":\"ops\",\"comment\":\"moving\",\"startsAt\":\"2026-01-01T00:00:00Z\","
                    "\"endsAt\":\"2027-01-01T00:00:00Z\",\"matchers\":[{\"name\":\"job\",\"isRegex\":true,\"value\":"
                    "\"" +
                        value + "\"}]}]"}}));
        };
        QVERIFY(reportWithSilence("sh.*").contains("a silence by ops: moving"));
        QVERIFY(reportWithSilence("db").contains("do not say why"));
        QVERIFY(reportWithSilence("[").contains("not a log or a snapshot"));
    }

    static void restrictsReportToTimeRange()
    {
        const FileContents files{{"a.log",
            logWithNotification()
                .flush(310, shopGroupKey, firingAlert)
                .alert(500, firingAlert)
                .flush(610, shopGroupKey, firingAlert)
                .flush(910, shopGroupKey, firingAlert)
                .notifiedForGroup(910, shopGroupKey)
                .text()}};
        QVERIFY(reportText(readHistory(files)).contains("got 2 notifications"));
        QVERIFY(reportText(readHistory(files, {}, {.since = logTime(900)})).contains("notified once, at 10:15:10"));
        QVERIFY(reportText(readHistory(files, {}, {.until = logTime(900)})).contains("notified once, at 10:00:10"));
        QVERIFY(reportText(readHistory(files, {}, {.since = logTime(400), .until = logTime(900)}))
                    .contains("older than this time range"));
        QVERIFY(reportText(readHistory(files, {}, {.since = logTime(5'000)}))
                    .contains("the logs go from 2026-12-18T10:00:01.000Z"));
    }

    static void limitErrorStatesTheLimit()
    {
        const FileContents files{
            {"a.log", logWithNotification().text()}, {"b.log", std::string(std::size_t{3} * 1024 * 1024, ' ')}};
        QVERIFY(reportText(readHistory(files, {.filesMax = 1})).contains("more than 1 files"));
        QVERIFY(reportText(readHistory(files, {.bytesMax = std::size_t{2} * 1024 * 1024})).contains("more than 2 MiB"));
        QVERIFY(reportText(readHistory(files, {.eventsMax = 3})).contains("more than 3 events"));
    }

    static void recognizesHeartbeatAlertNames()
    {
        for (const char* name : {"Watchdog", "DeadMansSwitch", "dead_man_switch", "heartbeat"})
            QVERIFY2(halab::prometheus::hasHeartbeatName(name) && halab::prometheus::mentionsHeartbeat(name), name);
        QVERIFY(!halab::prometheus::hasHeartbeatName("HeartbeatMissing") &&
            halab::prometheus::mentionsHeartbeat("HeartbeatMissing"));
        QVERIFY(!halab::prometheus::mentionsHeartbeat("DiskFull"));
    }

    static void packedEventRoundTrips()
    {
        using namespace halab::explain;
        const NflogEntry entry{.target = {"g", "r", "i"}, .at = logTime(1), .firing = {1.5e19, 0}, .writer = "b"};
        const HistoryEvent original{.at = logTime(2),
            .kind = HistoryEventKind::Sent,
            .candidateGroups = {"", "x"},
            .alerts = {{"A", "1234abc", false}, {"B"}},
            .isAllResolved = false,
            .text = std::string(20'000, '\xff'),
            .number = -1,
            .position = 0,
            .duration = -std::chrono::seconds{3},
            .startedAt = logTime(3),
            .entry = entry,
            .source = {.line = 128, .offset = std::size_t{1} << 31, .traceEventId = ~std::uint64_t{0}}};
        const auto tieFields = [](const HistoryEvent& event) {
            return std::tie(event.at, event.kind, event.candidateGroups, event.alerts, event.isAllResolved, event.text,
                event.number, event.position, event.duration, event.arrivedAt, event.startedAt, event.entry,
                event.source.line, event.source.offset, event.source.traceEventId);
        };
        const HistoryEvent unpacked = PackedEvent(original).unpacked();
        QVERIFY(tieFields(unpacked) == tieFields(original));
    }

    /// explainInParts() must find the same duplicate notifications no matter how it splits a long log. The logs contain
    /// 150 alert groups. For some groups, both Alertmanagers send a notification.
    static void splitReportFindsEveryDuplicate()
    {
        using namespace halab::explain;
        std::mt19937 random(1);
        std::array<LogBuilder, 2> logs{LogBuilder().start(1, "A"), LogBuilder().start(1, "B")};
        std::set<std::string> duplicatedGroups;
        constexpr std::size_t groups = 150;
        for (std::size_t i = 0; i < groups; ++i) {
            const auto name = std::to_string(1'000'000 + i), group = "{}:{job=\"" + name + "\"}";
            const auto alert = "A" + name + "[" + name + "][active]";
            const double at = 10 + 4.0 * double(i);
            logs[0].alert(at, alert).flush(at + 2, group, alert).notified(at + 2.1);
            if (random() % 5 == 0 && duplicatedGroups.insert(group).second)
                logs[1].alert(at, alert).flush(at + 2, group, alert).notified(at + 2.2);
        }
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk",
            .publishedPorts = {},
            .mountedFiles = {{"a.log", logs[0].text()}, {"b.log", logs[1].text()}}});
        const auto packed = readPackedLogs(host.disk(), {"a.log", "b.log"}).value();
        for (const std::size_t weight :
            {std::size_t{150'000}, std::size_t{190'000}, std::size_t{400'000}, partMemoryMax}) {
            std::string text;
            std::size_t count = 0;
            MultipartJsonWriter asJson;
            explainInParts(
                packed,
                [&](const DiagnosisReport& report, const LogPart& part) {
                    QCOMPARE(part.number, ++count);
                    QCOMPARE(writeHeading(part).empty(), weight == partMemoryMax);
                    QVERIFY(report.stories.size() < groups / 2 || weight == partMemoryMax);
                    text += asJson.add(report, part) + "\n";
                },
                weight);
            const auto document = halab::json::parse(text).value();
            QCOMPARE(document["parts"].size(), weight == partMemoryMax ? 0 : count);
            std::set<std::string> problemGroups, normalGroups;
            for (const auto& story : *document["stories"].array())
                (story["question"].boolOr(false) ? problemGroups : normalGroups).insert(story["group"].text());
            QVERIFY2(problemGroups == duplicatedGroups && problemGroups.size() + normalGroups.size() == groups,
                qPrintable(QString::number(weight)));
        }
    }

    /// The repetition filter must drop more than half of the events without changing the report. The input is hours of
    /// random logs from two Alertmanagers. In those logs, alerts pause or resolve, and some notifications are
    /// duplicated.
    static void droppingRoutineEventsDoesNotChangeReport()
    {
        for (unsigned seed = 1; seed <= 12; ++seed) {
            std::mt19937 random(seed);
            std::array<LogBuilder, 2> logs{
                LogBuilder().start(1, "A").peerEvent(2, "B"), LogBuilder().start(1, "B").peerEvent(2, "A")};
            enum AlertState { Firing, Paused, Resolved } state = Firing;
            for (int minute = 1; minute < 200; ++minute) {
                const bool changes = random() % 40 == 0, notifies = changes || minute == 1 || random() % 60 == 0;
                if (changes)
                    state = state != Firing ? Firing : random() % 2 == 0 ? Paused : Resolved;
                const bool isDuplicate = random() % 3 == 0;
                for (auto& log : logs) {
                    if (state == Firing || (changes && state == Resolved))
                        log.alert(60.0 * minute, state == Firing ? firingAlert : resolvedAlert);
                    if (state != Firing && !changes)
                        continue;
                    log.flush(60.0 * minute + 10, shopGroupKey, state == Firing ? firingAlert : resolvedAlert);
                    if (notifies && (&log == logs.data() || isDuplicate))
                        log.notified(60.0 * minute + (&log == logs.data() ? 11 : 26));
                }
            }
            const FileContents files{{"a.log", logs[0].text()}, {"b.log", logs[1].text()}};
            const auto complete = readHistory(files), thinned = readHistory(files, {.repetitionFilterThreshold = 0});
            QVERIFY2(thinned->events.size() * 2 < complete->events.size(), qPrintable(QString("seed %1").arg(seed)));
            QCOMPARE(QString("seed %1\n").arg(seed) + reportText(thinned),
                QString("seed %1\n").arg(seed) + reportText(complete));
        }
    }
};

HALAB_TEST(QuestionsTest, "questions")
#include "questions_test.moc"
