// The life of a group in the simulated world: when it is flushed, what is sent, and what the
// trace says where nothing is. Times are those of the configuration below, to the second.

#include "alertmanager/pipeline_world.h"

using namespace halab;
using namespace halab::alertmanager;

class PipelineTest : public QObject {
    Q_OBJECT

    using Stage = pipeline_test::PipelineFixture;
    using Node = pipeline_test::PipelineNode;

private Q_SLOTS:
    void theFirstNotificationComesAfterGroupWait()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{20});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1});
        QVERIFY(pipeline_test::isAbout(stage.webhook.arrivalTimes[0], 10));
        const auto& request = stage.webhook.requests[0];
        QCOMPARE(request.method, std::string("POST"));
        QCOMPARE(request.headers.value("User-Agent"), std::string("Alertmanager/0.25.0"));
        QCOMPARE(request.headers.value("Content-Type"), std::string("application/json"));
        const auto body = json::parse(request.body);
        QCOMPARE((*body)["receiver"].text(), std::string("web\\.hook"));
        QCOMPARE((*body)["groupKey"].text(), std::string("{}:{job=\"web\"}"));
        QCOMPARE((*body)["externalURL"].text(), std::string("http://alertmanager-1:9093"));

        const auto decisions = stage.eventsOfKind(kind::decision);
        QCOMPARE(decisions.size(), std::size_t{1});
        QCOMPARE(decisions[0].reason, std::string(reason::firstNotification));
        QCOMPARE(decisions[0].fieldText("outcome"), std::string("sent"));
        // Why: decision ← flush ← the alert's arrival.
        const auto* flush = stage.findEvent(decisions[0].cause);
        QVERIFY(flush && flush->kind == kind::groupFlush);
        const auto* received = stage.findEvent(flush->cause);
        QVERIFY(received && received->kind == kind::alertReceived);
        const auto page = node.metrics.write();
        QVERIFY(page.find("alertmanager_notifications_total{integration=\"webhook\"} 1\n") != std::string::npos);
        QVERIFY(
            page.find("alertmanager_notification_requests_total{integration=\"webhook\"} 1\n") != std::string::npos);
        QVERIFY(page.find("alertmanager_dispatcher_aggregation_groups 1\n") != std::string::npos);
    }

    void anOldAlertDoesNotWait()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}}, std::chrono::minutes{5});
        stage.runFor(std::chrono::seconds{1});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1});
    }

    void alertsOfOneGroupComeTogether()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}, {"instance", "b"}});
        stage.runFor(std::chrono::seconds{5});
        node.putAlert({{"alertname", "Down"}, {"job", "web"}, {"instance", "a"}});
        node.putAlert({{"alertname", "Down"}, {"job", "db"}});
        stage.runFor(std::chrono::seconds{15});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{2});
        const auto body = json::parse(stage.webhook.requests[0].body);
        QCOMPARE((*body)["alerts"].size(), std::size_t{2});
        QCOMPARE((*body)["alerts"].at(0)["labels"]["instance"].text(), std::string("a")); // sorted
        QCOMPARE(node.dispatcher->groups().size(), std::size_t{2});
    }

    /// Row 2, row 5 of the table, and what lies between: the group is flushed each minute.
    void newAlertsComeWithTheNextFlushAndRemindersAfterRepeatInterval()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}, {"instance", "a"}});
        stage.runFor(std::chrono::seconds{30});
        node.putAlert({{"alertname", "Down"}, {"job", "web"}, {"instance", "b"}});
        stage.runFor(std::chrono::seconds{405});
        std::string reasons;
        for (const auto& event : stage.eventsOfKind(kind::decision))
            reasons += event.reason + " ";
        // Flushes at 10, 70, 130, … 370, 430 s; the second notification is of 70 s, so the reminder is due with the
        // first flush after 370 s.
        QCOMPARE(reasons,
            std::string("first_notification new_alerts_in_group already_notified already_notified already_notified "
                        "already_notified already_notified repeat_interval_elapsed "));
        QVERIFY(pipeline_test::isAbout(stage.webhook.arrivalTimes.back(), 430));
    }

    void resolvedAlertsAreToldOnceAndLeaveTheGroup()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{30});
        node.putAlert({{"alertname", "Down"}, {"job", "web"}}, std::chrono::seconds{30}, true);
        stage.runFor(std::chrono::seconds{300});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{2});
        QCOMPARE((*json::parse(stage.webhook.requests[1].body))["status"].text(), std::string("resolved"));
        QCOMPARE(stage.eventsOfKind(kind::decision).back().reason, std::string(reason::allResolved));
        for (const auto& [key, group] : node.dispatcher->groups())
            QVERIFY(group->empty());
    }

    /// A flush that failed has told nobody: the end of the alert is said by the next one that gets through.
    void anEndThatNobodyTookIsToldLater()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        const model::Labels labels{{"alertname", "Down"}, {"job", "web"}};
        node.putAlert(labels);
        stage.runFor(std::chrono::seconds{30});
        node.putAlert(labels, std::chrono::seconds{30}, true);
        stage.webhook.responseStatus = 404; // final for the flush of 70 s
        stage.runFor(std::chrono::seconds{50});
        stage.webhook.responseStatus = 200;
        stage.runFor(std::chrono::seconds{180});
        std::string told;
        for (const auto& request : stage.webhook.requests)
            told += (*json::parse(request.body))["status"].text() + " ";
        QCOMPARE(told, std::string("firing resolved resolved "));
    }

    /// With `send_resolved: false` a message names what fires, and nothing else of its group.
    void whatIsResolvedIsLeftOutWhereNobodyWantsIt()
    {
        Stage stage;
        std::string yaml = pipeline_test::defaultPipelineConfig;
        yaml.replace(yaml.find("8080/'"), 6, "8080/', send_resolved: false");
        Node node(*stage.world, "alertmanager-1", yaml);
        const auto put = [&node](const char* instance, bool isResolved = false) {
            node.putAlert({{"alertname", "Down"}, {"job", "web"}, {"instance", instance}}, {}, isResolved);
        };
        put("a");
        put("b");
        stage.runFor(std::chrono::seconds{30});
        put("a", true);
        put("c");
        stage.runFor(std::chrono::seconds{50});
        std::string told;
        for (const auto& request : stage.webhook.requests) {
            const auto body = json::parse(request.body);
            for (const auto& alert : *(*body)["alerts"].array())
                told += alert["labels"]["instance"].text() + " ";
            told += "| ";
        }
        QCOMPARE(told, std::string("a b | b c | "));
    }

    /// What fires again while the webhook still reads of its end is not taken for done with.
    void whatFiresAgainDuringAFlushStaysInTheGroup()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        const model::Labels labels{{"alertname", "Down"}, {"job", "web"}};
        node.putAlert(labels);
        stage.runFor(std::chrono::seconds{30});
        node.putAlert(labels, std::chrono::seconds{30}, true);
        stage.webhook.hangs = true;
        stage.runFor(std::chrono::seconds{45}); // the flush of 70 s is under way
        QCOMPARE(stage.webhook.pendingResponders.size(), std::size_t{1});
        node.putAlert(labels);
        stage.webhook.hangs = false;
        stage.webhook.pendingResponders.front().send({.status = 200, .headers = {}, .body = {}});
        stage.runFor(std::chrono::seconds{5});
        QCOMPARE(node.dispatcher->groups().size(), std::size_t{1});
        QVERIFY(!node.dispatcher->groups().begin()->second->empty());
        stage.runFor(std::chrono::seconds{60});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{3});
        QCOMPARE((*json::parse(stage.webhook.requests.back().body))["status"].text(), std::string("firing"));
    }

    /// The log remembers a notification for two repeat intervals: one that is late by one still finds it.
    void aLogEntryOutlivesItsReminder()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig); // repeat_interval is 5 minutes
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{11});
        node.dispatcher.reset(); // nobody reminds
        for (const auto& [later, entries] : {std::pair{9, 1U}, std::pair{2, 0U}}) {
            stage.runFor(std::chrono::minutes{later});
            QVERIFY(node.log.maintain());
            QCOMPARE(node.log.all().size(), std::size_t{entries});
        }
    }

    void neverToldThereforeNothingToSay()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}}, std::chrono::minutes{5}, true);
        stage.runFor(std::chrono::seconds{30});
        QVERIFY(stage.webhook.requests.empty());
        QCOMPARE(stage.eventsOfKind(kind::decision).at(0).reason, std::string(reason::nothingToSend));
    }

    void aSilenceIsNamed()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        Silence silence;
        silence.matchers = {*model::Matcher::make(model::Matcher::Type::Equal, "job", "web")};
        silence.startsAt = node.host.clock().now();
        silence.endsAt = silence.startsAt + std::chrono::seconds{40};
        silence.createdBy = "me";
        const auto id = node.silences.set(silence);
        QVERIFY(id);
        const model::Labels labels{{"alertname", "Down"}, {"job", "web"}};
        node.putAlert(labels);
        stage.runFor(std::chrono::seconds{30});
        QVERIFY(stage.webhook.requests.empty());
        const auto decision = stage.eventsOfKind(kind::decision).at(0);
        QCOMPARE(decision.reason, std::string(reason::silenced));
        QCOMPARE(decision.fieldText("silences"), *id);
        QCOMPARE(node.marker.status(labels.fingerprint()).silencedBy, std::vector<std::string>{*id});
        QCOMPARE(node.dispatcher->groups().begin()->second->lastDecisions().at(0).reason, std::string(reason::silenced));
        stage.runFor(std::chrono::seconds{60}); // it ended; the next flush sends
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1});
    }

    /// Each quarter of an hour the inhibitor forgets what is resolved, and only that.
    void whatFiresForLongInhibitsForLong()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        const model::Labels source{{"alertname", "Off"}, {"severity", "critical"}, {"instance", "a"}};
        node.putAlert(source); // for an hour
        stage.runFor(std::chrono::minutes{16});
        const auto by = node.inhibitor.mutes({{"alertname", "Slow"}, {"severity", "warning"}, {"instance", "a"}});
        QCOMPARE(by.value_or(0), source.fingerprint());
    }

    /// Two sources of one evaluation end at the same time. Since 0.30 the rule remembers the last of them alone.
    void sourcesWithEqualEnds_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("ends");
        QTest::addColumn<bool>("isMuted");
        QTest::newRow("0.28, the first") << "0.28" << "one" << true;
        QTest::newRow("0.28, the last") << "0.28" << "two" << true;
        QTest::newRow("0.33, the first") << "0.33" << "one" << true;
        QTest::newRow("0.33, the last") << "0.33" << "two" << false;
    }
    void sourcesWithEqualEnds()
    {
        QFETCH(QString, release);
        QFETCH(QString, ends);
        QFETCH(bool, isMuted);
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig, -1, true,
            *halab::alertmanager::findRelease(release.toStdString()));
        const auto source = [](const std::string& name) {
            return model::Labels{{"alertname", name}, {"severity", "critical"}, {"instance", "a"}};
        };
        node.putAlert(source("one"));
        node.putAlert(source("two"));
        node.putAlert(source(ends.toStdString()), {}, true);
        QCOMPARE(node.inhibitor.mutes({{"severity", "warning"}, {"instance", "a"}}).has_value(), isMuted);
    }

    /// Of several labels under `equal` each must be, not what they are together.
    void eachEqualLabelCounts()
    {
        Stage stage;
        std::string yaml = pipeline_test::defaultPipelineConfig;
        yaml.replace(yaml.find("[instance]"), 10, "[instance, zone]");
        Node node(*stage.world, "alertmanager-1", yaml);
        node.putAlert({{"severity", "critical"}, {"instance", "a"}, {"zone", "bc"}});
        std::string muted;
        for (const auto& [instance, zone] : {std::pair{"a", "bc"}, std::pair{"ab", "c"}, std::pair{"a", "b"}})
            if (node.inhibitor.mutes({{"severity", "warning"}, {"instance", instance}, {"zone", zone}}))
                muted += std::string(instance) + "/" + zone + " ";
        QCOMPARE(muted, std::string("a/bc "));
    }

    void anInhibitingAlertIsNamed()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        const model::Labels source{
            {"alertname", "HostDown"}, {"job", "node"}, {"instance", "a"}, {"severity", "critical"}};
        node.putAlert(source);
        node.putAlert({{"alertname", "Slow"}, {"job", "web"}, {"instance", "a"}, {"severity", "warning"}});
        stage.runFor(std::chrono::seconds{30});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1}); // HostDown's
        bool found = false;
        for (const auto& event : stage.eventsOfKind(kind::decision))
            if (event.reason == reason::inhibited) {
                found = true;
                QCOMPARE(event.fieldText("inhibited_by"), model::fingerprintText(source.fingerprint()));
                QVERIFY(event.text.find("HostDown") != std::string::npos);
            }
        QVERIFY(found);
    }

    void timesOfMuting_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("interval");
        QTest::addColumn<QByteArray>("reason"); // empty: sent. The world begins on a Thursday, 2026-01-01T00:00:00Z.
        QTest::newRow("muted now") << QByteArray("mute") << QByteArray("weekdays: [thursday]")
                                   << QByteArray(reason::timeMuted);
        QTest::newRow("muted now by the second interval")
            << QByteArray("mute") << QByteArray("weekdays: [friday]}, {weekdays: [thursday]")
            << QByteArray(reason::timeMuted);
        QTest::newRow("muted tomorrow") << QByteArray("mute") << QByteArray("weekdays: [friday]") << QByteArray();
        QTest::newRow("active now") << QByteArray("active") << QByteArray("months: [january]") << QByteArray();
        QTest::newRow("active at noon") << QByteArray("active")
                                        << QByteArray("times: [{start_time: '12:00', end_time: '13:00'}]")
                                        << QByteArray(reason::outsideActiveTime);
    }

    void timesOfMuting()
    {
        QFETCH(QByteArray, key);
        QFETCH(QByteArray, interval);
        QFETCH(QByteArray, reason);
        const auto yaml = "route: {receiver: r, group_wait: 10s, routes: [{matchers: [job=web], " + key.toStdString() +
            "_time_intervals: [t]}]}\nreceivers: [{name: r, webhook_configs: [{url: 'http://webhook:8080/'}]}]\n"
            "time_intervals: [{name: t, time_intervals: [{" +
            interval.toStdString() + "}]}]\n";
        Stage stage;
        Node node(*stage.world, "alertmanager-1", yaml);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{20});
        const auto decision = stage.eventsOfKind(kind::decision).at(0);
        QCOMPARE(stage.webhook.requests.size(), std::size_t{reason.isEmpty() ? 1U : 0U});
        QCOMPARE(QByteArray::fromStdString(decision.reason),
            reason.isEmpty() ? QByteArray(reason::firstNotification) : reason);
    }

    /// Two nodes, one log that gossip keeps equal: the second waits 15 s and finds what the first wrote.
    void ofTwoNodesOneNotifies()
    {
        Stage stage;
        Node first(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig, 0);
        Node second(*stage.world, "alertmanager-2", pipeline_test::defaultPipelineConfig, 1);
        first.log.onBroadcast([&](std::string records) { QVERIFY(second.log.merge(records, "alertmanager-1")); });
        second.log.onBroadcast([&](std::string records) { QVERIFY(first.log.merge(records, "alertmanager-2")); });
        first.putAlert({{"alertname", "Down"}, {"job", "web"}});
        second.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{40});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1});
        QCOMPARE(stage.eventsOfKind(kind::notifyWait, "alertmanager-1").size(), std::size_t{0});
        QCOMPARE(stage.eventsOfKind(kind::notifyWait, "alertmanager-2").size(), std::size_t{1});
        QCOMPARE(stage.eventsOfKind(kind::notifyWait, "alertmanager-2")[0].fieldNumber("wait"), 15.0);
        QCOMPARE(stage.eventsOfKind(kind::decision, "alertmanager-1").size(), std::size_t{1});
        const auto decisions = stage.eventsOfKind(kind::decision, "alertmanager-2");
        QCOMPARE(decisions.size(), std::size_t{1});
        QCOMPARE(decisions[0].reason, std::string(reason::deduplicated));
        QCOMPARE(decisions[0].fieldText("peer"), std::string("alertmanager-1"));
        QCOMPARE(decisions[0].fieldInteger("position"), 1);
        QVERIFY(decisions[0].fieldNumber("age") > 14.5 && decisions[0].fieldNumber("age") < 15.5);
    }

    /// Without a word from the first, the second sends after its wait.
    void theSecondSendsWhenTheFirstIsSilent()
    {
        Stage stage;
        Node second(*stage.world, "alertmanager-2", pipeline_test::defaultPipelineConfig, 1);
        second.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{40});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1});
        QVERIFY(pipeline_test::isAbout(stage.webhook.arrivalTimes[0], 25));
    }

    void nothingIsSentBeforeTheClusterHasSettled()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig, 0, false);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{69}); // the flush of 10 s may take a minute
        QVERIFY(stage.webhook.requests.empty());
        QVERIFY(stage.eventsOfKind(kind::decision).empty());
        stage.runFor(std::chrono::seconds{2});
        QCOMPARE(stage.eventsOfKind(kind::decision).at(0).reason, std::string(reason::notSettled));
        node.peer->settle();
        stage.runFor(std::chrono::seconds{1}); // the flush that was due meanwhile
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1});
    }

    /// 500 s are tried again with growing waits until the flush ends; each flush has one decision.
    void failuresAreRetriedUntilTheFlushEnds()
    {
        Stage stage;
        stage.webhook.responseStatus = 500;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{71});
        const auto attempts = stage.webhook.requests.size();
        QVERIFY2(attempts >= 5 && attempts <= 14, std::to_string(attempts).c_str());
        const auto decision = stage.eventsOfKind(kind::decision).at(0);
        QCOMPARE(decision.reason, std::string(reason::timedOut));
        QCOMPARE(decision.fieldText("outcome"), std::string("failed"));
        const auto tried = std::to_string(decision.fieldInteger("attempts") + 1); // 0.25 counts its last look, too
        QCOMPARE(decision.fieldText("error"),
            "web.hook/webhook[0]: notify retry canceled after " + tried +
                " attempts: unexpected status code 500: http://webhook:8080/: no\n");
        stage.webhook.responseStatus = 200;
        stage.runFor(std::chrono::seconds{5});
        QCOMPARE(stage.eventsOfKind(kind::decision).back().reason, std::string(reason::firstNotification));
    }

    /// The metric's reason is that of the last answer, also where the time limit ends the attempts.
    void reasonsOfFailure_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<int>("status"); // 0: no answer
        QTest::addColumn<QString>("reason");
        QTest::addColumn<QString>("error");
        const QString answered = "unexpected status code 500: no\n", late = "context deadline exceeded";
        QTest::newRow("0.28, 500") << "0.28" << 500 << "serverError" << answered;
        QTest::newRow("0.33, 500") << "0.33" << 500 << "serverError" << answered;
        QTest::newRow("0.33, 404") << "0.33" << 404 << "clientError" << "unexpected status code 404: no\n";
        QTest::newRow("0.33, 302") << "0.33" << 302 << "other" << "unexpected status code 302: no\n";
        QTest::newRow("0.33, nothing") << "0.33" << 0 << "contextDeadlineExceeded" << late;
    }
    void reasonsOfFailure()
    {
        QFETCH(QString, release);
        QFETCH(int, status);
        QFETCH(QString, reason);
        QFETCH(QString, error);
        Stage stage;
        stage.webhook.responseStatus = status;
        stage.webhook.hangs = status == 0;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig, -1, true,
            *halab::alertmanager::findRelease(release.toStdString()));
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{status == 404 || status == 302 ? 30 : 71}); // then the next flush fails, too
        const auto metrics = QString::fromStdString(node.metrics.write());
        QVERIFY2(metrics.contains("failed_total{integration=\"webhook\",reason=\"" + reason + "\"} 1\n"), qPrintable(metrics));
        const auto said = QString::fromStdString(stage.eventsOfKind(kind::decision).at(0).fieldText("error"));
        QVERIFY2(said.endsWith(" attempts: " + error), qPrintable(said));
    }

    /// An attempt that fails after its successor was due is followed by it at once.
    void aSlowFailureIsRetriedToo()
    {
        Stage stage;
        stage.webhook.hangs = true;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{15});
        QCOMPARE(stage.webhook.pendingResponders.size(), std::size_t{1});
        stage.webhook.hangs = false;
        stage.webhook.pendingResponders.front().send({.status = 500, .headers = {}, .body = {}});
        stage.runFor(std::chrono::seconds{1});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{2});
    }

    void aRefusalIsFinal()
    {
        Stage stage;
        stage.webhook.responseStatus = 404;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{30});
        QCOMPARE(stage.webhook.requests.size(), std::size_t{1});
        QCOMPARE(stage.eventsOfKind(kind::decision).at(0).fieldText("error"),
            std::string("web.hook/webhook[0]: notify retry canceled due to unrecoverable error after 1 attempts: "
                        "unexpected status code 404: http://webhook:8080/: no\n"));
    }

    /// What was sent is in the trace as it was sent, with each attempt.
    void theRenderedNotificationIsTraced()
    {
        Stage stage;
        stage.webhook.responseStatus = 500;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{15});
        QVERIFY(stage.webhook.requests.size() >= 2);
        const auto sent = stage.eventsOfKind(kind::notificationRequest);
        QCOMPARE(sent.size(), stage.webhook.requests.size());
        QCOMPARE(sent[0].fieldText("body"), stage.webhook.requests[0].body);
    }

    void aReceiverWithoutIntegrationsSaysSo()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1", "route: {receiver: nobody, group_wait: 1s}\nreceivers: [{name: nobody}]\n");
        node.putAlert({{"alertname", "Down"}});
        stage.runFor(std::chrono::seconds{5});
        const auto decisions = stage.eventsOfKind(kind::decision);
        QCOMPARE(decisions.size(), std::size_t{1});
        QCOMPARE(decisions[0].reason, std::string(reason::noIntegrations));
        QCOMPARE(decisions[0].text,
            std::string("The receiver \"nobody\" has no integrations, so nobody is notified. The flush still counts as successful."));
    }

    /// A muted route says by which interval, and when that ends.
    void aMutedRouteSaysUntilWhen()
    {
        Stage stage;
        const auto hour = localTime(stage.webhook.host.clock().now()).hour;
        char interval[96];
        std::snprintf(interval, sizeof interval, "times: [{start_time: '%02d:00', end_time: '%02d:30'}]", hour, hour + 1);
        if (hour >= 23)
            std::snprintf(interval, sizeof interval, "days_of_month: ['1:-1']");
        Node node(*stage.world, "alertmanager-1",
            "route: {receiver: r, routes: [{group_wait: 1s, mute_time_intervals: [night]}]}\nreceivers: [{name: r, "
            "webhook_configs: [{url: 'http://webhook:8080'}]}]\ntime_intervals: [{name: night, time_intervals: [{" +
                std::string(interval) + "}]}]\n");
        node.putAlert({{"alertname", "Down"}});
        stage.runFor(std::chrono::seconds{5});
        const auto decision = stage.eventsOfKind(kind::decision).at(0);
        QCOMPARE(decision.reason, std::string(reason::timeMuted));
        QCOMPARE(decision.fieldText("interval"), std::string("night"));
        if (hour < 23)
            QVERIFY2(decision.fieldText("until").ends_with(":30:00Z"), decision.fieldText("until").c_str());
    }

    void aStopEndsWhatIsUnderWayWithADecision()
    {
        Stage stage;
        stage.webhook.hangs = true;
        Node node(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig);
        node.putAlert({{"alertname", "Down"}, {"job", "web"}});
        stage.runFor(std::chrono::seconds{12});
        QVERIFY(stage.eventsOfKind(kind::decision).empty());
        node.dispatcher->stop();
        const auto decisions = stage.eventsOfKind(kind::decision);
        QCOMPARE(decisions.size(), std::size_t{1});
        QCOMPARE(decisions[0].reason, std::string(reason::canceled));
        QVERIFY(decisions[0].fieldText("error").ends_with("Post \"http://webhook:8080/\": context canceled"));
        stage.runFor(std::chrono::minutes{5});
        QCOMPARE(stage.eventsOfKind(kind::decision).size(), std::size_t{1});
    }

    void withoutKeysNothingIsSignedAndItSaysSo()
    {
        Stage stage;
        Node node(*stage.world, "alertmanager-1",
            "route: {receiver: r, group_wait: 1s}\nreceivers: [{name: r, sns_configs: [{topic_arn: t, sigv4: {region: r}}]}]\n");
        node.putAlert({{"alertname", "Down"}});
        stage.runFor(std::chrono::seconds{5});
        const auto decision = stage.eventsOfKind(kind::decision).at(0);
        QCOMPARE(decision.reason, std::string(reason::unrecoverable));
        QVERIFY(decision.fieldText("error").starts_with(
            "r/sns[0]: notify retry canceled due to unrecoverable error after 1 attempts: sns needs sigv4.access_key"));
    }

    void theSameSeedGivesTheSameTrace()
    {
        const auto digest = [] {
            Stage stage;
            stage.webhook.responseStatus = 500;
            Node first(*stage.world, "alertmanager-1", pipeline_test::defaultPipelineConfig, 0);
            Node second(*stage.world, "alertmanager-2", pipeline_test::defaultPipelineConfig, 1);
            first.putAlert({{"alertname", "Down"}, {"job", "web"}});
            second.putAlert({{"alertname", "Down"}, {"job", "db"}});
            stage.runFor(std::chrono::minutes{3});
            return stage.world->trace().digest();
        };
        QCOMPARE(digest(), digest());
    }
};

HALAB_TEST(PipelineTest, "pipeline")
#include "pipeline_test.moc"
