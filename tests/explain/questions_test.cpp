// Tests the diagnosis of problems other than duplicate notifications, and the handling of long logs.

#include "base/json.h"
#include "base/text.h"
#include "explain/alertmanager_log.h"
#include "explain/files.h"
#include "explain/report.h"
#include "model/heartbeat.h"
#include "support/registry.h"

#include <random>

class QuestionsTest : public QObject {
    Q_OBJECT

    using Log = halab::test::AlertmanagerLog;
    using Files = std::map<std::string, std::string>;

    inline static const std::string shop = "{}:{job=\"shop\"}";
    inline static const std::string slow = "Slow[1234abc][active]", fast = "Slow[1234abc][resolved]";

    static halab::Result<halab::explain::Record> read(
        const Files& files, const halab::explain::FileLimits& limits = {}, const halab::explain::TimeRange& range = {})
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = files});
        std::vector<std::string> names;
        for (const auto& [name, text] : files)
            names.push_back(name);
        return halab::explain::readFiles(host.disk(), names, limits, range);
    }
    static QString page(halab::Result<halab::explain::Record> record)
    {
        if (!record)
            return QString::fromStdString(record.error().toString());
        const auto account = halab::explain::explain(std::move(*record));
        if (!halab::json::parse(halab::explain::writeJson(account)))
            return "no JSON";
        return QString::fromStdString(halab::joined(halab::explain::writeText(account), "\n"));
    }
    /// Returns the time `second` seconds after 10:00, the start of the generated logs.
    static halab::Time secondOf(int second) { return halab::Time{std::chrono::seconds{1'797'588'000 + second}}; }

    static std::string joinFailure(const std::string& error)
    {
        return "level=warn component=cluster msg=refresh result=failure err=" +
            Log::quoted("1 error occurred: * Failed to join peer:9093: " + error);
    }
    static Log notified(const std::string& own = "A")
    {
        return Log().start(1, own).alert(5, slow).flush(10, shop, slow).sentAbout(10, shop);
    }
    static Log reloaded()
    {
        return notified()
            .line(30, "component=configuration msg=\"Completed loading of configuration file\"")
            .alert(30, slow);
    }

private Q_SLOTS:
    static void answers_data()
    {
        QTest::addColumn<QStringList>("logs");
        QTest::addColumn<QStringList>("parts"); // a leading ! marks a phrase that must not appear
        const auto row = [](const char* name, const std::vector<Log>& logs, const QStringList& parts) {
            QStringList texts;
            for (const auto& log : logs)
                texts << QString::fromStdString(log.text());
            QTest::newRow(name) << texts << parts;
        };
        for (const auto& [error, advice] :
            std::map<const char*, const char*>{{"received invalid msgType (72)", "web port"},
                {"lookup peer: no such host", "does not resolve"}, {"connect: connection refused", "Nothing listens"},
                {"i/o timeout", "firewall"}, {"EOF", "--cluster.label"}})
            row(error, {Log().start(1, "A").line(16, joinFailure(error)).line(31, joinFailure(error))},
                {"could not join the peer peer:9093", "2 times", advice});
        row("a peer that starts later", {Log().start(1, "A").line(1, joinFailure("connection refused")).peer(3, "B")},
            {"!join"});
        const std::string label = "level=debug component=cluster msg=" +
            Log::quoted("[ERR] memberlist: discarding packet with unacceptable label \"blue\": from=10.0.0.2:9094");
        row("another label", {notified("A").line(11, label), notified("B")},
            {"cluster label \"blue\"", "prevent this: Give all Alertmanagers of one cluster the same --cluster.label"});
        const auto resolved = [](Log log) { return log.flush(300, shop, fast).sentAbout(300, shop); };
        row("it ran out", {resolved(notified().alert(60, slow))}, {"only ran out", "last received it 4 min"});
        const auto stateless = "level=debug component=dispatcher msg=flushing aggrGroup=" + Log::quoted(shop) +
            " numAlerts=1 alerts=\"Slow: 1\"";
        row("only the peer's log entry shows that it ran out",
            {Log().start(1, "A")
                    .alert(5, slow)
                    .line(10, stateless)
                    .sentAbout(10, shop)
                    .line(300, stateless)
                    .sentAbout(300, shop),
                Log()
                    .start(1, "B")
                    .entry(10.1, 10, shop)
                    .entry(300.1, 300, shop, "team", "resolved_alerts:17276406486253991185 ")},
            {"only ran out"});
        row("the snapshot cannot be saved",
            {notified()
                    .line(20, "level=info msg=\"Running maintenance failed\" err=\"no space left on device\"")
                    .start(30, "B")
                    .alert(35, slow)
                    .flush(40, shop, slow)
                    .sentAbout(40, shop)},
            {"could not save", "no space left on device", "prevent this: Make --storage.path writable"});
        row("the clock of Prometheus is ahead", {resolved(notified().alert(290, slow)).alert(350, fast)},
            {"are resolved", "!ran out"});
        row("it was resolved", {resolved(notified().alert(200, fast))}, {"are resolved", "!ran out"});
        row("a failure without a group", {Log().start(1, "").line(40, halab::test::unreachable)},
            {"gave up notifying team (webhook[0])", "connection refused", "!no notification and"});
        row("the attempts of 0.28 at info",
            {Log().start(1, "")
                    .line(20, halab::test::noAnswer)
                    .line(40, halab::test::gaveUp)
                    .line(41, halab::test::noAnswer)},
            {"at least 4 attempts by", "!gave up notifying"});
        const std::string notSent =
            "level=error component=notifier msg=\"Error sending alerts\" "
            "alertmanager=http://am:9093/api/v2/alerts count=7 err=\"context deadline exceeded\"";
        const std::string full =
            "level=warn component=notifier msg=\"Alert notification queue full, dropping alerts\" ";
        row("a Prometheus", {Log().line(1, notSent).line(2, notSent).line(3, full + "num_dropped=30")},
            {"1 Prometheus server", "could not send 14 alerts to http://am:9093", "dropped 30 alerts",
                "share this queue", "!Alertmanager:", "!debug"});
        row("a Prometheus 3.13 beside an Alertmanager",
            {Log().line(3, full + "alertmanager=http://am/ count=5"), notified()},
            {"1 Alertmanager: 1", "1 Prometheus server: 0", "only for http://am/", "notified once"});
        for (const auto& group : {std::string("{}/{tier=\"1\"}:{job=\"shop\"}"), std::string("{}:{zone=\"a\"}")})
            row(group.c_str(), {reloaded().flush(30, group, slow).sentAbout(30, group)},
                {"loaded a configuration that puts the alert into another group"});
        row("a renamed receiver", {reloaded().flush(30, shop, slow).sent(30, "crew")},
            {"leads to crew. Before, they had been sent to team"});
        const auto again = [](Log log) {
            return log.start(60, "A").alert(65, slow).flush(70, shop, slow).sentAbout(70, shop);
        };
        row("the stop of 0.34", {again(notified().line(20, "level=INFO msg=\"Shutting down gracefully\""))},
            {"restarted without its notification log", "!crashed"});
        row("a kill", {again(notified())}, {"crashed", "!storage.path"});
    }
    static void answers()
    {
        QFETCH(QStringList, logs);
        QFETCH(QStringList, parts);
        Files files;
        for (const auto& log : logs)
            files.emplace(std::to_string(files.size()) + "-x.log", log.toStdString());
        const auto said = page(read(files));
        for (const auto& part : parts)
            QVERIFY2(part.startsWith('!') ? !said.contains(part.mid(1)) : said.contains(part),
                qPrintable(part + "\n" + said));
    }

    /// After a parser stage, Loki adds each line's fields to its labels. The label `node` then names a peer, not a
    /// host.
    static void parsedLinesKeepTheirNames()
    {
        for (const std::string owner : {"pod", "host"}) {
            Files forms;
            for (const std::string name : {"east", "west"}) {
                const auto log = notified(name + "-id").text();
                for (const auto& one : QString::fromStdString(log).trimmed().split('\n')) {
                    const auto line = one.toStdString(), time = line.substr(3, 24);
                    const auto labels = "{\"msg\":\"a|b\",\"node\":\"x" + time + "\",\"ts\":\"" + time + "\",\"" +
                        owner + "\":\"" + name + "\"}";
                    forms["a.jsonl"] += "{\"labels\":" + labels + ",\"line\":" + halab::json::quote(line) + "}\n";
                    forms["a.txt"] += time + " {caller=\"a|b\", level=\"debug\", msg=\"x\", node=\"x" + time + "\", " +
                        owner + "=\"" + name + "\", ts=\"" + time + "\"} " + line + "\n";
                }
            }
            for (const auto& form : forms) {
                const auto said = page(read({form}));
                QVERIFY2(said.contains("west did not see east"), qPrintable(said));
            }
        }
    }

    static void linesThatEndWithCr()
    {
        auto text = notified().text();
        const auto usual = page(read({{"a.log", text}}));
        std::ranges::replace(text, '\n', '\r');
        QCOMPARE(page(read({{"a.log", text}})), usual);
    }

    static void silencesOfTheApi()
    {
        const auto with = [](const std::string& value) {
            return page(read({{"a.log",
                                  Log().start(1, "A").alert(5, slow).flush(10, shop, slow).alert(90, slow).text()},
                {"list.json",
                    "[{\"id\":\"1\",\"createdBy\":\"ops\",\"comment\":\"moving\",\"startsAt\":\"2026-01-01T00:00:00Z\","
                    "\"endsAt\":\"2027-01-01T00:00:00Z\",\"matchers\":[{\"name\":\"job\",\"isRegex\":true,\"value\":"
                    "\"" +
                        value + "\"}]}]"}}));
        };
        QVERIFY(with("sh.*").contains("a silence by ops: moving"));
        QVERIFY(with("db").contains("do not say why"));
        QVERIFY(with("[").contains("not a log or a snapshot"));
    }

    static void aTimeRange()
    {
        const Files files{{"a.log",
            notified()
                .flush(310, shop, slow)
                .alert(500, slow)
                .flush(610, shop, slow)
                .flush(910, shop, slow)
                .sentAbout(910, shop)
                .text()}};
        QVERIFY(page(read(files)).contains("got 2 messages"));
        QVERIFY(page(read(files, {}, {.since = secondOf(900)})).contains("notified once, at 10:15:10"));
        QVERIFY(page(read(files, {}, {.until = secondOf(900)})).contains("notified once, at 10:00:10"));
        QVERIFY(page(read(files, {}, {.since = secondOf(400), .until = secondOf(900)}))
                    .contains("older than this time range"));
        QVERIFY(
            page(read(files, {}, {.since = secondOf(5'000)})).contains("the logs go from 2026-12-18T10:00:01.000Z"));
    }

    static void aRefusalGivesItsNumber()
    {
        const Files files{{"a.log", notified().text()}, {"b.log", std::string(std::size_t{3} * 1024 * 1024, ' ')}};
        QVERIFY(page(read(files, {.files = 1})).contains("more than 1 files"));
        QVERIFY(page(read(files, {.bytes = std::size_t{2} * 1024 * 1024})).contains("more than 2 MiB"));
        QVERIFY(page(read(files, {.facts = 3})).contains("more than 3 events"));
    }

    static void namesOfHeartbeats()
    {
        for (const char* name : {"Watchdog", "DeadMansSwitch", "dead_man_switch", "heartbeat"})
            QVERIFY2(halab::model::isHeartbeatName(name) && halab::model::mentionsHeartbeat(name), name);
        QVERIFY(
            !halab::model::isHeartbeatName("HeartbeatMissing") && halab::model::mentionsHeartbeat("HeartbeatMissing"));
        QVERIFY(!halab::model::mentionsHeartbeat("DiskFull"));
    }

    static void aPackedFactIsTheSame()
    {
        using namespace halab::explain;
        const Entry entry{.target = {"g", "r", "i"}, .at = secondOf(1), .firing = {1.5e19, 0}, .writer = "b"};
        const Fact fact{.at = secondOf(2),
            .what = What::Sent,
            .perhaps = {"", "x"},
            .alerts = {{"A", "1234abc", false}, {"B"}},
            .isOver = false,
            .text = std::string(20'000, '\xff'),
            .number = -1,
            .position = 0,
            .took = -std::chrono::seconds{3},
            .began = secondOf(3),
            .entry = entry,
            .source = {.line = 128, .offset = std::size_t{1} << 31, .event = ~std::uint64_t{0}}};
        const auto all = [](const Fact& one) {
            return std::tie(one.at, one.what, one.perhaps, one.alerts, one.isOver, one.text, one.number, one.position,
                one.took, one.arrived, one.began, one.entry, one.source.line, one.source.offset, one.source.event);
        };
        const Fact back = PackedFact(fact).unpacked();
        QVERIFY(all(back) == all(fact));
    }

    /// Every group is new, and some are notified twice. The same groups must be flagged wherever the log is split.
    static void partsLoseNoQuestion()
    {
        using namespace halab::explain;
        std::mt19937 random(1);
        std::array<Log, 2> logs{Log().start(1, "A"), Log().start(1, "B")};
        std::set<std::string> twice;
        constexpr std::size_t groups = 150;
        for (std::size_t i = 0; i < groups; ++i) {
            const auto name = std::to_string(1'000'000 + i), group = "{}:{job=\"" + name + "\"}";
            const auto alert = "A" + name + "[" + name + "][active]";
            const double at = 10 + 4.0 * double(i);
            logs[0].alert(at, alert).flush(at + 2, group, alert).sent(at + 2.1);
            if (random() % 5 == 0 && twice.insert(group).second)
                logs[1].alert(at, alert).flush(at + 2, group, alert).sent(at + 2.2);
        }
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk",
            .publishedPorts = {},
            .mountedFiles = {{"a.log", logs[0].text()}, {"b.log", logs[1].text()}}});
        const auto packed = readPacked(host.disk(), {"a.log", "b.log"}).value();
        for (const std::size_t weight :
            {std::size_t{150'000}, std::size_t{190'000}, std::size_t{400'000}, partWeightMax}) {
            std::string text;
            std::size_t count = 0;
            JsonOfParts asJson;
            explainInParts(
                packed,
                [&](const Account& account, const Part& part) {
                    QCOMPARE(part.number, ++count);
                    QCOMPARE(writeHeading(part).empty(), weight == partWeightMax);
                    QVERIFY(account.stories.size() < groups / 2 || weight == partWeightMax);
                    text += asJson.add(account, part) + "\n";
                },
                weight);
            const auto whole = halab::json::parse(text).value();
            QCOMPARE(whole["parts"].size(), weight == partWeightMax ? 0 : count);
            std::set<std::string> asked, told;
            for (const auto& story : *whole["stories"].array())
                (story["question"].boolOr(false) ? asked : told).insert(story["group"].text());
            QVERIFY2(asked == twice && asked.size() + told.size() == groups, qPrintable(QString::number(weight)));
        }
    }

    /// Generates hours of logs from two Alertmanagers, in which alerts pause or resolve and some notifications are
    /// duplicated.
    static void theRoutineChangesNoAnswer()
    {
        for (unsigned seed = 1; seed <= 12; ++seed) {
            std::mt19937 random(seed);
            std::array<Log, 2> logs{Log().start(1, "A").peer(2, "B"), Log().start(1, "B").peer(2, "A")};
            enum State { Firing, Paused, Resolved } state = Firing;
            for (int minute = 1; minute < 200; ++minute) {
                const bool changes = random() % 40 == 0, isTold = changes || minute == 1 || random() % 60 == 0;
                if (changes)
                    state = state != Firing ? Firing : random() % 2 == 0 ? Paused : Resolved;
                const bool isTwice = random() % 3 == 0;
                for (auto& log : logs) {
                    if (state == Firing || (changes && state == Resolved))
                        log.alert(60.0 * minute, state == Firing ? slow : fast);
                    if (state != Firing && !changes)
                        continue;
                    log.flush(60.0 * minute + 10, shop, state == Firing ? slow : fast);
                    if (isTold && (&log == logs.data() || isTwice))
                        log.sent(60.0 * minute + (&log == logs.data() ? 11 : 26));
                }
            }
            const Files files{{"a.log", logs[0].text()}, {"b.log", logs[1].text()}};
            const auto whole = read(files), thin = read(files, {.routineKept = 0});
            QVERIFY2(thin->facts.size() * 2 < whole->facts.size(), qPrintable(QString("seed %1").arg(seed)));
            QCOMPARE(QString("seed %1\n").arg(seed) + page(thin), QString("seed %1\n").arg(seed) + page(whole));
        }
    }
};

HALAB_TEST(QuestionsTest, "questions")
#include "questions_test.moc"
