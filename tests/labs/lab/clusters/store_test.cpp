// Tests the lab's remote-write store through its flags and HTTP API. The expected values are derived from the rules
// documented in replica_election.h and tsdb/replicas.h.

#include "host/vocabulary.h"
#include "lab/student.h"
#include "support/registry.h"
#include "support/store_fixture.h"

#include <QTest>

class StoreTest : public QObject {
    Q_OBJECT

    using Store = halab::test::StoreFixture;
    using Samples = std::vector<halab::test::wire::Sample>;

    static std::vector<std::string> splitFlags(const QString& line)
    {
        std::vector<std::string> out;
        for (const auto& flag : line.split(u' ', Qt::SkipEmptyParts))
            out.push_back(flag.toStdString());
        return out;
    }

    /// Writes `samples` to the metric "m" as `replica`. Returns the HTTP status code.
    static int writeAsReplica(
        Store& store, const char* replicaLabel, const std::string& replica, const Samples& samples)
    {
        return store.write(
            halab::test::wire::series({{"__name__", "m"}, {replicaLabel, replica}, {"cluster", "c"}}, samples));
    }

    /// Returns the samples of a counter that grows by 10 per second and is scraped every 2 s. `from` and `to` are
    /// seconds after `startMs`. The scraper's clock is `skewSeconds` ahead.
    static Samples counterSamples(std::int64_t startMs, std::int64_t from, std::int64_t to, std::int64_t skewSeconds)
    {
        Samples out;
        for (auto t = from; t <= to; t += 2)
            out.push_back({startMs + (t + skewSeconds) * 1000, 1000 + 10 * double(t)});
        return out;
    }

private Q_SLOTS:
    void electsReplicaAndFailsOver_data()
    {
        QTest::addColumn<QString>("flags");
        // One timeline per replica, with one character per 5 s slot. The replica sends in the middle of a slot. '+'
        // means accepted, '-' means answered with status 202, and a space means that the replica does not send.
        QTest::addColumn<QString>("a");
        QTest::addColumn<QString>("b");
        const auto row = [](const char* name, const char* flags, const char* a, const char* b) {
            QTest::newRow(name) << flags << a << b;
        };
        row("who sends stays", "", "++++++++++++++", "--------------");
        row("silent just after a decision: 45 s", "", "++++          ", "------------++");
        row("silent just before a decision: 35 s", "", "+++           ", "---------+++++");
        row("back in time", "", "++++       +++", "--------------");
        row("back too late", "", "+++       ----", "---------+++++");
        row("both were away, and the other is back first", "", "++           +", "--          --");
        row("both were away, and only the other is back", "", "++              ", "--          ---+");
        row("shorter times", "--failover-timeout=9s --update-timeout=1s", "++    ", "----++");
        row("no times", "--failover-timeout=0s --update-timeout=0s", "+  ", "-++");
    }
    void electsReplicaAndFailsOver()
    {
        QFETCH(QString, flags);
        QFETCH(QString, a);
        QFETCH(QString, b);
        Store store;
        QVERIFY(store.start(splitFlags(flags)));
        std::vector<halab::Event> elections;
        store.world().trace().subscribe([&](const halab::Event& event) {
            if (event.kind == halab::kind::replicaElected)
                elections.push_back(event);
        });
        const auto send = [&](const char* replica, QChar expected) {
            if (expected == u' ')
                return expected;
            const int status = writeAsReplica(store, "__replica__", replica, {{store.now(), 1}});
            return status == 204 ? QChar(u'+') : status == 202 ? QChar(u'-') : QChar(u'?');
        };
        QString actualA, actualB;
        store.runFor(std::chrono::milliseconds{2500});
        for (qsizetype i = 0; i < a.size(); ++i, store.runFor(std::chrono::seconds{5})) {
            actualA += send("a", a[i]);
            actualB += send("b", b[i]);
        }
        QCOMPARE(actualA + u'|' + actualB, a + u'|' + b);
        QCOMPARE(std::ssize(elections), b.contains(u'+') ? 2 : 1);
        if (b.contains(u'+')) // the event must report how long replica a was really silent
            QCOMPARE(qRound(QString::fromStdString(elections.back().fieldText("silence")).toDouble()),
                5 * (b.indexOf(u'+') - a.lastIndexOf(u'+')));
    }

    /// Clock skew makes the merged counter appear to reset. Replica a ends at 20 s with the value 1200. Replica b's
    /// clock is 15 s ahead, so b reports only 1110 at 26 s, and 1250 at 40 s.
    void queriesCountersMergedFromSkewedReplicas_data()
    {
        QTest::addColumn<QString>("flags");
        QTest::addColumn<QString>("expression");
        QTest::addColumn<QString>("value");
        const auto row = [](const char* flags, const char* expression, const char* value) {
            QTest::addRow("%s %s", flags, expression) << flags << expression << value;
        };
        row("--counters=raw", "resets(m[1m])", "1");
        row("--counters=raw", "irate(m[1m] offset 14s)", "185");
        row("", "resets(m[1m])", "0");
        row("", "irate(m[1m] offset 14s)", "0");
        row("", "irate(m[1m])", "10");
        row("", "round(increase(m[41s]) / 41 * 40)", "340");
        row("", "round(rate(m[41s]) * 40)", "340");
        row("", "resets(m[1m:1s])", "0");
        row("", "resets((m + 0)[1m:1s])", "1");
        row("", "resets(sum(m)[1m:1s])", "1");
        row("", "last_over_time(m[1m])", "1250");
        row("", "count_over_time(m[1m])", "19");
    }
    void queriesCountersMergedFromSkewedReplicas()
    {
        QFETCH(QString, flags);
        QFETCH(QString, expression);
        Store store;
        QVERIFY(store.start(splitFlags("--replicas=merge " + flags)));
        const auto startMs = store.now() / 1000 * 1000;
        QCOMPARE(writeAsReplica(store, "replica", "a", counterSamples(startMs, 0, 20, 0)), 204);
        QCOMPARE(writeAsReplica(store, "replica", "b", counterSamples(startMs, 1, 25, 15)), 204);
        const auto result = store.query(expression.toStdString(), startMs + 40'000);
        QCOMPARE(result.size(), 1U);
        QTEST(QString::fromStdString(result.at(0)["value"].at(1).text()), "value");
    }

    void mergePreservesRealCounterReset()
    {
        Store store;
        QVERIFY(store.start({"--replicas=merge"}));
        const auto startMs = store.now() / 1000 * 1000;
        QCOMPARE(
            writeAsReplica(store, "replica", "a", {{startMs, 50}, {startMs + 2000, 70}, {startMs + 4000, 5}}), 204);
        QCOMPARE(
            writeAsReplica(store, "replica", "b", {{startMs + 1000, 60}, {startMs + 3000, 80}, {startMs + 5000, 15}}),
            204);
        QCOMPARE(store.query("resets(m[1m])", startMs + 5000).at(0)["value"].at(1).text(), "1");
    }

    /// A check with several queries reports the result of the first.
    void checkTextIncludesQueryResult()
    {
        namespace lt = halab::test::lab;
        const auto session = halab::lab::Session::open(
            {.labFolder = lt::sourceFolder() + "/labs/merged-replicas", .runtime = "simulated", .headless = true});
        QVERIFY(session && lt::advanceToStep(**session, "why"));
        QCOMPARE((*session)->runner().judge("gap")->text(),
            "The merged series has a gap of about 4 seconds. The chart is drawn in steps, so it can miss the peak.");
    }

    void binariesRuntimeRejectsLabWithClockSkew()
    {
        const auto session = halab::lab::Session::open(
            {.labFolder = halab::test::lab::sourceFolder() + "/labs/merged-replicas", .runtime = "binaries"});
        QVERIFY(!session);
        QVERIFY2(session.error().message.starts_with("This exercise sets the clock"), session.error().message.c_str());
    }

    /// Checks only sample counts and status codes. tests/oracle/prometheus/victoria_metrics_test.cpp compares the
    /// sample values.
    void dedupModeAcceptsAndRetainsOutOfOrderSamples()
    {
        Store store;
        QVERIFY(store.start({"--replicas=dedup"}));
        const auto startMs = store.now() / 1000 * 1000;
        const auto count = [&] {
            return store.query("count_over_time(m[1m])", startMs + 40'000).at(0)["value"].at(1).text();
        };
        QCOMPARE(writeAsReplica(store, "replica", "a", counterSamples(startMs, 2, 20, 0)), 204);
        QCOMPARE(writeAsReplica(store, "replica", "a", counterSamples(startMs, 1, 19, 0)), 204);
        QCOMPARE(writeAsReplica(store, "replica", "a", {{startMs + 20'000, 7}}), 204);
        QCOMPARE(count(), "20");
        QVERIFY(store.start({"--replicas=dedup", "--dedup.minScrapeInterval=2s"}));
        QCOMPARE(count(), "10");
        QVERIFY(store.start({"--replicas=keep", "--dedup.minScrapeInterval=2s"}));
        QCOMPARE(count(), "20");
        QCOMPARE(writeAsReplica(store, "replica", "a", {{startMs + 500, 7}}), 400);
    }
};

HALAB_TEST(StoreTest, "store")
#include "store_test.moc"
