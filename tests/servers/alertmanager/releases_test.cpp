// Tests how grouping, repeat notifications and inhibition differ between emulated Alertmanager releases. The expected
// values were observed in the real programs.

#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/dispatch/route.h"
#include "alertmanager/pipeline_world.h"

#include <array>
#include <cmath>

using namespace halab;
using namespace halab::alertmanager;

class ReleasesTest : public QObject {
    Q_OBJECT

    using PipelineFixture = pipeline_test::PipelineFixture;
    using PipelineNode = pipeline_test::PipelineNode;
    using seconds = std::chrono::seconds;

    static const Traits& releaseOf(const QString& name) { return *findRelease(name.toStdString()); }

    /// Returns the times at which the webhook was notified, in rounded seconds, e.g. "10 70 130".
    static QString formatArrivalTimes(const PipelineFixture& fixture)
    {
        QStringList times;
        for (const auto arrivalTime : fixture.webhook.arrivalTimes)
            times << QString::number(std::round(halab::seconds(arrivalTime)));
        return times.join(' ');
    }

private Q_SLOTS:
    void findsEachReleaseByName()
    {
        for (const Traits& traits : releases()) {
            QCOMPARE(findRelease(traits.name), &traits);
            QVERIFY(traits.version.starts_with(traits.name));
            QVERIFY(traits.isAtLeast(traits.minor) && !traits.isAtLeast(traits.minor + 1));
        }
        QVERIFY(!findRelease("0.29"));
        QCOMPARE(defaultRelease().name, std::string_view("0.25")); // users rely on this default
    }

    void flushTimesDependOnRelease_data()
    {
        QTest::addColumn<QString>("scenario");
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("arrivals"); // in seconds; group_wait 10 s, group_interval 60 s
        const auto addRows = [](const char* scenario, const std::array<const char*, 3>& arrivals) {
            const std::array<const char*, 3> releaseNames{"0.25", "0.28", "0.33"};
            for (std::size_t i = 0; i < arrivals.size(); ++i)
                QTest::addRow("%s, %s", scenario, releaseNames[i]) << scenario << releaseNames[i] << arrivals[i];
        };
        addRows("it fires again after its end was told", {"10 70 130", "10 70 130", "10 70 85"});
        addRows("an old alert comes second", {"2", "2", "10"});
        addRows("an old alert founds the group", {"0", "0", "0"});
        addRows("an old alert after a start with a delay of 20 s", {"20", "20", "20"});
    }
    void flushTimesDependOnRelease()
    {
        QFETCH(QString, scenario);
        QFETCH(QString, release);
        QFETCH(QString, arrivals);
        PipelineFixture fixture;
        const auto delay = scenario.contains("delay") ? Duration(seconds{20}) : Duration{};
        PipelineNode node(*fixture.world, "alertmanager-1", pipeline_test::defaultPipelineConfig, -1, true,
            releaseOf(release), delay);
        const model::Labels a{{"alertname", "A"}, {"job", "web"}}, b{{"alertname", "B"}, {"job", "web"}};
        node.putAlert(
            a, scenario.contains("founds") || scenario.contains("delay") ? Duration(seconds{300}) : Duration{});
        if (scenario.contains("second")) {
            fixture.runFor(seconds{2});
            node.putAlert(b, seconds{300});
            fixture.runFor(seconds{63});
        } else if (scenario.contains("again")) {
            fixture.runFor(seconds{30});
            node.putAlert(a, seconds{30}, true);
            fixture.runFor(seconds{45});
            node.putAlert(a);
            fixture.runFor(seconds{65});
        } else {
            fixture.runFor(seconds{30});
        }
        QCOMPARE(formatArrivalTimes(fixture), arrivals);
    }

    /// Lists for each release which of two Alertmanagers sends the first and the repeated notification, and when (in
    /// seconds). alertmanager-2 has a peer wait of 15 s. repeat_interval is twice group_interval.
    void repeatSenderDependsOnRelease_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("messages");
        QTest::newRow("0.25") << "0.25"
                              << "alertmanager-1 at 10, alertmanager-2 at 145";
        QTest::newRow("0.28") << "0.28"
                              << "alertmanager-1 at 10, alertmanager-2 at 145";
        QTest::newRow("0.33") << "0.33"
                              << "alertmanager-1 at 10, alertmanager-1 at 190";
    }
    void repeatSenderDependsOnRelease()
    {
        QFETCH(QString, release);
        QFETCH(QString, messages);
        std::string yaml = pipeline_test::defaultPipelineConfig;
        yaml.replace(yaml.find("repeat_interval: 5m"), 19, "repeat_interval: 2m");
        PipelineFixture fixture;
        PipelineNode first(*fixture.world, "alertmanager-1", yaml, 0, true, releaseOf(release));
        PipelineNode second(*fixture.world, "alertmanager-2", yaml, 1, true, releaseOf(release));
        first.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(second.log.merge(records, "alertmanager-1")); });
        second.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(first.log.merge(records, "alertmanager-2")); });
        for (auto* node : {&first, &second})
            node->putAlert({{"alertname", "Down"}, {"job", "web"}});
        fixture.runFor(seconds{200});
        QStringList notifications;
        for (std::size_t i = 0; i < fixture.webhook.requests.size(); ++i)
            notifications << QString::fromStdString(
                                 fixture.webhook.host.network().nameOf(fixture.webhook.requests[i].peer)) +
                    " at " + QString::number(std::round(halab::seconds(fixture.webhook.arrivalTimes[i])));
        QCOMPARE(notifications.join(", "), messages);
    }

    void explainsDuplicateRepeatNotification()
    {
        std::string yaml = pipeline_test::defaultPipelineConfig;
        yaml.replace(yaml.find("group_interval: 1m"), 18, "group_interval: 20s");
        yaml.replace(yaml.find("repeat_interval: 5m"), 19, "repeat_interval: 10s");
        PipelineFixture fixture;
        PipelineNode first(*fixture.world, "alertmanager-1", yaml, 0);
        PipelineNode second(*fixture.world, "alertmanager-2", yaml, 1);
        first.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(second.log.merge(records, "alertmanager-1")); });
        second.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(first.log.merge(records, "alertmanager-2")); });
        for (auto* node : {&first, &second})
            node->putAlert({{"alertname", "Down"}, {"job", "web"}});
        fixture.runFor(seconds{50});
        const auto decisions = fixture.eventsOfKind(kind::decision, "alertmanager-2");
        QVERIFY(!decisions.empty());
        QVERIFY2(decisions.front().text.contains("alertmanager-1 already sent the same reminder 15 s ago"),
            decisions.front().text.c_str());
    }

    /// Tests an inhibit rule that two source alerts match. Alertmanager 0.33 remembers only one source, so the
    /// inhibition is interrupted when that source resolves. Releases 0.25 and 0.28 keep the target alert muted.
    void inhibitionWithTwoSourcesDependsOnRelease_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>(
            // The target's state while both sources fire, after the second resolves, and after the first is resent.
            "states");
        QTest::newRow("0.25") << "0.25"
                              << "muted muted muted";
        QTest::newRow("0.28") << "0.28"
                              << "muted muted muted";
        QTest::newRow("0.33") << "0.33"
                              << "muted told muted";
    }
    void inhibitionWithTwoSourcesDependsOnRelease()
    {
        QFETCH(QString, release);
        QFETCH(QString, states);
        PipelineFixture fixture;
        PipelineNode node(
            *fixture.world, "alertmanager-1", pipeline_test::defaultPipelineConfig, -1, true, releaseOf(release));
        const model::Labels firstSource{{"alertname", "One"}, {"severity", "critical"}};
        const model::Labels secondSource{{"alertname", "Other"}, {"severity", "critical"}};
        const model::Labels target{{"alertname", "Slow"}, {"severity", "warning"}, {"job", "web"}};
        QStringList observedStates;
        const auto recordState = [&] { observedStates << (node.inhibitor.mutes(target) ? "muted" : "told"); };
        node.putAlert(firstSource);
        fixture.runFor(seconds{1});
        node.putAlert(secondSource);
        recordState();
        fixture.runFor(seconds{1});
        node.putAlert(secondSource, seconds{1}, true);
        fixture.runFor(seconds{1});
        recordState();
        node.putAlert(target, seconds{300}); // flushed at once
        fixture.runFor(seconds{1});
        for (const auto& decision : fixture.eventsOfKind(kind::decision))
            if (decision.fieldText("group") == "{}:{job=\"web\"}")
                QCOMPARE(decision.text.contains("It is not inhibited, although"), release == "0.33");
        node.putAlert(firstSource, seconds{4});
        recordState();
        QCOMPARE(observedStates.join(' '), states);
    }

    void emptyGroupByOverridesParentInNewestRelease_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("key");
        QTest::newRow("0.25") << "0.25"
                              << "{}/{team=\"a\"}:{alertname=\"X\"}";
        QTest::newRow("0.28") << "0.28"
                              << "{}/{team=\"a\"}:{alertname=\"X\"}";
        QTest::newRow("0.33") << "0.33"
                              << "{}/{team=\"a\"}:{}";
    }
    void emptyGroupByOverridesParentInNewestRelease()
    {
        QFETCH(QString, release);
        QFETCH(QString, key);
        const auto config = loadConfig("route: {receiver: r, group_by: [alertname], routes: [{matchers: [team=\"a\"], "
                                       "group_by: []}]}\nreceivers: [{name: r}]\n",
            "a.yml", releaseOf(release));
        QVERIFY(config);
        const auto root = Route::build(config->route);
        const model::Labels alert{{"alertname", "X"}, {"team", "a"}};
        const auto* route = root->match(alert).front();
        QCOMPARE(QString::fromStdString(route->groupKey(route->groupLabels(alert))), key);
    }

    /// Ambiguous label names are quoted, so that all members compute the same group key.
    void quotesAmbiguousLabelNamesInGroupKeys()
    {
        using Type = model::Matcher::Type;
        QCOMPARE(matcherText(*model::Matcher::make(Type::Equal, "föö bar", "1")), std::string("\"föö bar\"=\"1\""));
        QCOMPARE(matcherText(*model::Matcher::make(Type::Regex, "ä", "2|3")), std::string("ä=~\"2|3\""));
        QCOMPARE(matcherText(*model::Matcher::make(Type::Equal, "a b", "\t")), std::string("\"a b\"=\"\\t\""));
        QCOMPARE(matcherText(*model::Matcher::make(Type::Equal, "a", "\t")), std::string("a=\"\t\""));
    }
};

HALAB_TEST(ReleasesTest, "releases")
#include "releases_test.moc"
