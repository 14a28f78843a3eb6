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

    using Stage = pipeline_test::Stage;
    using Node = pipeline_test::Node;
    using seconds = std::chrono::seconds;

    static const Traits& releaseOf(const QString& name) { return *releaseNamed(name.toStdString()); }

    /// Returns the times at which the webhook was notified, in rounded seconds, e.g. "10 70 130".
    static QString told(const Stage& stage)
    {
        QStringList times;
        for (const auto at : stage.webhook.arrivals)
            times << QString::number(std::round(halab::seconds(at)));
        return times.join(' ');
    }

private Q_SLOTS:
    void eachReleaseHasItsName()
    {
        for (const Traits& traits : releases()) {
            QCOMPARE(releaseNamed(traits.name), &traits);
            QVERIFY(traits.version.starts_with(traits.name));
            QVERIFY(traits.knows(traits.minor) && !traits.knows(traits.minor + 1));
        }
        QVERIFY(!releaseNamed("0.29"));
        QCOMPARE(usualRelease().name, std::string_view("0.25")); // users rely on this default
    }

    void rhythm_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("arrivals"); // in seconds; group_wait 10 s, group_interval 60 s
        const auto rows = [](const char* what, const std::array<const char*, 3>& arrivals) {
            const std::array<const char*, 3> all{"0.25", "0.28", "0.33"};
            for (std::size_t i = 0; i < arrivals.size(); ++i)
                QTest::addRow("%s, %s", what, all[i]) << what << all[i] << arrivals[i];
        };
        rows("it fires again after its end was told", {"10 70 130", "10 70 130", "10 70 85"});
        rows("an old alert comes second", {"2", "2", "10"});
        rows("an old alert founds the group", {"0", "0", "0"});
        rows("an old alert after a start with a delay of 20 s", {"20", "20", "20"});
    }
    void rhythm()
    {
        QFETCH(QString, what);
        QFETCH(QString, release);
        QFETCH(QString, arrivals);
        Stage stage;
        const auto delay = what.contains("delay") ? Duration(seconds{20}) : Duration{};
        Node node(*stage.world, "alertmanager-1", pipeline_test::configuration, -1, true, releaseOf(release), delay);
        const model::Labels a{{"alertname", "A"}, {"job", "web"}}, b{{"alertname", "B"}, {"job", "web"}};
        node.put(a, what.contains("founds") || what.contains("delay") ? Duration(seconds{300}) : Duration{});
        if (what.contains("second")) {
            stage.run(seconds{2});
            node.put(b, seconds{300});
            stage.run(seconds{63});
        } else if (what.contains("again")) {
            stage.run(seconds{30});
            node.put(a, seconds{30}, true);
            stage.run(seconds{45});
            node.put(a);
            stage.run(seconds{65});
        } else {
            stage.run(seconds{30});
        }
        QCOMPARE(told(stage), arrivals);
    }

    /// Two members, the second with a peer wait of 15 s. repeat_interval is twice group_interval.
    void whoReminds_data()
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
    void whoReminds()
    {
        QFETCH(QString, release);
        QFETCH(QString, messages);
        std::string yaml = pipeline_test::configuration;
        yaml.replace(yaml.find("repeat_interval: 5m"), 19, "repeat_interval: 2m");
        Stage stage;
        Node first(*stage.world, "alertmanager-1", yaml, 0, true, releaseOf(release));
        Node second(*stage.world, "alertmanager-2", yaml, 1, true, releaseOf(release));
        first.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(second.log.merge(records, "alertmanager-1")); });
        second.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(first.log.merge(records, "alertmanager-2")); });
        for (auto* node : {&first, &second})
            node->put({{"alertname", "Down"}, {"job", "web"}});
        stage.run(seconds{200});
        QStringList said;
        for (std::size_t i = 0; i < stage.webhook.requests.size(); ++i)
            said << QString::fromStdString(stage.webhook.host.network().nameOf(stage.webhook.requests[i].peer)) +
                    " at " + QString::number(std::round(halab::seconds(stage.webhook.arrivals[i])));
        QCOMPARE(said.join(", "), messages);
    }

    void aDoubledReminderIsExplained()
    {
        std::string yaml = pipeline_test::configuration;
        yaml.replace(yaml.find("group_interval: 1m"), 18, "group_interval: 20s");
        yaml.replace(yaml.find("repeat_interval: 5m"), 19, "repeat_interval: 10s");
        Stage stage;
        Node first(*stage.world, "alertmanager-1", yaml, 0);
        Node second(*stage.world, "alertmanager-2", yaml, 1);
        first.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(second.log.merge(records, "alertmanager-1")); });
        second.log.onBroadcast(
            [&](const std::string& records) { QVERIFY(first.log.merge(records, "alertmanager-2")); });
        for (auto* node : {&first, &second})
            node->put({{"alertname", "Down"}, {"job", "web"}});
        stage.run(seconds{50});
        const auto decisions = stage.of(kind::decision, "alertmanager-2");
        QVERIFY(!decisions.empty());
        QVERIFY2(
            decisions.front().text.find("alertmanager-1 already sent the same reminder 15 s ago") != std::string::npos,
            decisions.front().text.c_str());
    }

    /// When several source alerts match an inhibit rule, 0.33 remembers only one of them.
    void inhibitionByOneSource_data()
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
    void inhibitionByOneSource()
    {
        QFETCH(QString, release);
        QFETCH(QString, states);
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::configuration, -1, true, releaseOf(release));
        const model::Labels one{{"alertname", "One"}, {"severity", "critical"}};
        const model::Labels other{{"alertname", "Other"}, {"severity", "critical"}};
        const model::Labels target{{"alertname", "Slow"}, {"severity", "warning"}, {"job", "web"}};
        QStringList seen;
        const auto look = [&] { seen << (node.inhibitor.mutes(target) ? "muted" : "told"); };
        node.put(one);
        stage.run(seconds{1});
        node.put(other);
        look();
        stage.run(seconds{1});
        node.put(other, seconds{1}, true);
        stage.run(seconds{1});
        look();
        node.put(target, seconds{300}); // flushed at once
        stage.run(seconds{1});
        for (const auto& decision : stage.of(kind::decision))
            if (decision.fieldText("group") == "{}:{job=\"web\"}")
                QCOMPARE(decision.text.find("It is not inhibited, although") != std::string::npos, release == "0.33");
        node.put(one, seconds{4});
        look();
        QCOMPARE(seen.join(' '), states);
    }

    void anEmptyGroupByEmptiesTheList_data()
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
    void anEmptyGroupByEmptiesTheList()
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
    void namesInGroupKeys()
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
