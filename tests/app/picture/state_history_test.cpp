// Tests that the node state in the topology view matches the trace, both for synthetic events and for automatically
// solved exercises.

#include "app/played_lab.h"
#include "app/sample_snapshot.h"
#include "base/rfc3339.h"
#include "common/node_state/alert_tokens.h"
#include "common/node_state/phone_state.h"
#include "common/node_state/remote_write_history.h"
#include "common/node_state/state_history.h"
#include "common/node_state/state_texts.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <algorithm>

using namespace halab;
using namespace halab::app;

class StateHistoryTest : public QObject {
    Q_OBJECT

    using Kind = PhoneNotification::Kind;
    using Events = std::vector<Event>;

    static Time timeAt(double second)
    {
        return Time{std::chrono::seconds{1'767'225'600}} + std::chrono::milliseconds{qRound64(second * 1000)};
    }

    static Event makeEvent(
        double second, const char* node, const char* eventKind, const std::map<std::string, std::string>& texts = {})
    {
        Event out = test::sampleEvent(node, eventKind, {texts.begin(), texts.end()});
        out.at = timeAt(second);
        return out;
    }

    static Event withField(Event event, const char* key, const FieldValue& value)
    {
        event.fields.insert(event.fields.begin(), {key, value});
        return event;
    }

    // Returns the event of the receiver "hook" getting a notification from the node `from`.
    static Event receivedEvent(
        double second, const char* from, const char* status, const char* reason = "first notification")
    {
        return makeEvent(second, "hook", kind::notificationReceived,
            {{"from", from}, {"status", status}, {"group", "g"}, {"alertname", "Down"}, {"instances", "app:80"},
                {"reason_told", reason}});
    }

    static Event alertEvent(double second, const char* server, const char* eventKind, const char* fingerprint = "1")
    {
        return makeEvent(
            second, server, eventKind, {{"alertname", "Down"}, {"instance", "app:80"}, {"fingerprint", fingerprint}});
    }

    // Returns a notification log or flush event for the alert group "g" with `firing` firing alerts.
    static Event groupEvent(double second, const char* node, const char* eventKind, std::int64_t firing = 1)
    {
        return withField(makeEvent(second, node, eventKind, {{"group", "g"}, {"from", "a"}}), "firing", firing);
    }

    static Event sentEvent(double second, const char* node, const char* sendReason)
    {
        auto out = makeEvent(second, node, kind::notificationSent, {{"group", "g"}, {"to", "hook"}});
        out.reason = sendReason;
        return out;
    }

    template <class History> static History buildHistory(const Events& events)
    {
        History history;
        for (const auto& event : events)
            history.add(event);
        return history;
    }

    static tracking::AlertingModel buildModel(const Events& events)
    {
        return buildHistory<tracking::AlertingModel>(events);
    }

    static PhoneState phoneAt(const tracking::AlertingModel& model, double second, bool expectsHeartbeat)
    {
        return makePhoneState(model.notifications(), "hook", timeAt(second), expectsHeartbeat);
    }

    /// Formats a chart of recent scrapes as text, from left to right, e.g. "ooxx|o". 'o' is a successful scrape, 'x' a
    /// failed scrape and '|' a collapsed time range. '?' replaces a symbol that lies outside the chart's bounds.
    static QString formatStrip(const SampleStrip& strip)
    {
        std::multimap<double, QChar> symbols;
        for (const auto& sample : strip.samples)
            symbols.emplace(sample.x, sample.isUp ? u'o' : u'x');
        for (const double fold : strip.folds)
            symbols.emplace(fold, u'|');
        QString out;
        for (const auto& [x, symbol] : symbols)
            out += x >= 0 && x <= 1 ? symbol : QChar(u'?');
        return out;
    }

private Q_SLOTS:
    static void electionOutlastsMetadataAndRestart()
    {
        RemoteWriteHistory history;
        const auto add = [&](int second, const char* eventKind, const std::string& from) {
            history.add({.at = timeAt(second),
                .node = "store",
                .kind = eventKind,
                .fields = {{"from", from}, {"samples", std::int64_t{0}}},
                .reason = {},
                .text = {}});
        };
        add(1, kind::replicaElected, "a");
        add(2, kind::remoteWriteSkipped, "b");
        add(3, kind::remoteWriteReceived, "b");
        add(4, kind::nodeStarted, "");
        add(5, kind::remoteWriteSkipped, "b");
        QCOMPARE(history.token("b", timeAt(6), timeAt(0)).value_or(CardToken()).status, "since 00:02");
        QCOMPARE(history.token("store", timeAt(6), timeAt(0)).value_or(CardToken()).title, "keeps only a");
    }

    void classifiesLastNotification_data()
    {
        QTest::addColumn<Events>("events");
        QTest::addColumn<int>("mark");
        const auto row = [](const char* name, Kind mark, const Events& events) {
            QTest::newRow(name) << events << int(mark);
        };
        const auto first = receivedEvent(1, "a", "firing"), second = receivedEvent(4, "b", "firing");
        const auto end = receivedEvent(9, "a", "resolved", "all alerts resolved"),
                   withoutReason = receivedEvent(4, "b", "firing", "");
        row("the first", Kind::Firing, {first});
        row("the same from a peer", Kind::Duplicate, {first, second});
        row("the same by another route", Kind::Duplicate, {first, withField(second, "group", std::string("h"))});
        row("“resolved” twice", Kind::Duplicate,
            {end, groupEvent(9, "a", kind::nflogLogged, 0), receivedEvent(10, "b", "resolved", "all alerts resolved")});
        row("a reminder", Kind::Reminder, {first, receivedEvent(4, "a", "firing", "repeat interval elapsed")});
        row("another instance", Kind::Firing, {first, withField(second, "instances", std::string("shop:80"))});
        row("other labels", Kind::Firing, {first, withField(second, "labels", std::string("{disk=\"b\"}"))});
        row("the next outage", Kind::Firing, {first, end, receivedEvent(20, "a", "firing")});
        row("the same without send_resolved", Kind::Firing, {first, groupEvent(2, "a", kind::nflogLogged, 0), second});
        row("no reason is known", Kind::Firing, {first, withoutReason});
        row("its sender tells the reason", Kind::Duplicate,
            {first, withoutReason, sentEvent(4, "b", reason::firstNotification)});
        row("its sender says that it reminds", Kind::Reminder,
            {first, withoutReason, sentEvent(4, "b", reason::repeatInterval)});

        const auto reminder = [](double at, const char* from) {
            return receivedEvent(at, from, "firing", "repeat interval elapsed");
        };
        row("both halves remind", Kind::Duplicate, {first, second, reminder(41, "a"), reminder(44, "b")});
        row("a peer reminds in its turn", Kind::Reminder,
            {first, reminder(20, "b"), reminder(40, "a"), groupEvent(40, "b", kind::nflogMerged), reminder(50, "b")});
        const auto asHeartbeat = [](const Event& event) {
            return withField(event, "alertname", std::string("Watchdog"));
        };
        row("a heartbeat", Kind::Heartbeat, {asHeartbeat(first), asHeartbeat(reminder(4, "a"))});
        row("a heartbeat twice", Kind::Duplicate, {asHeartbeat(first), asHeartbeat(second)});
        row("no heartbeat for its name", Kind::Firing, {withField(first, "alertname", std::string("WatchdogDown"))});
        const auto flush = [](double at, const char* node) { return groupEvent(at, node, kind::groupFlush); };
        const auto late = receivedEvent(10, "b", "firing");
        row("flushed before the end", Kind::Outdated, {first, flush(6, "b"), flush(9, "a"), end, late});
        row("flushed after the end", Kind::Firing, {first, flush(9, "a"), end, flush(10, "b"), late});
        row("its flush is not known", Kind::Firing, {first, flush(9, "a"), end, late});

        const auto fires = alertEvent(0, "p", kind::alertFiring), stop = makeEvent(2, "p", kind::nodeStopped);
        row("resolved by Prometheus", Kind::Resolved, {fires, alertEvent(5, "p", kind::alertResolved), end});
        row("pending after a restart", Kind::FalseResolved, {fires, stop, alertEvent(3, "p", kind::alertPending), end});
        row("still firing", Kind::FalseResolved, {fires, end});
        const auto reload = [](const char* survivors) {
            return makeEvent(2, "p", kind::configReloaded, {{"fingerprints", survivors}});
        };
        row("its rule is removed", Kind::Resolved, {fires, reload(""), end});
        row("its rule survives a reload", Kind::FalseResolved, {fires, reload("1"), end});
        row("a reload lists no survivors", Kind::FalseResolved, {fires, makeEvent(2, "p", kind::configReloaded), end});
        row("it expires without a server", Kind::FalseResolved, {fires, stop, end});
        row("pending for the next outage", Kind::Resolved,
            {fires, alertEvent(5, "p", kind::alertResolved), alertEvent(6, "p", kind::alertPending), end});
        row("one server is a moment late", Kind::Resolved,
            {fires, alertEvent(0, "q", kind::alertFiring), alertEvent(5, "p", kind::alertResolved), end});
        const auto peerFires = alertEvent(0, "q", kind::alertFiring),
                   losesTarget = makeEvent(4, "p", kind::targetDown, {{"instance", "app:80"}}),
                   resolves = alertEvent(5, "p", kind::alertResolved);
        row("one server loses the target", Kind::FalseResolved, {fires, peerFires, losesTarget, resolves, end});
        row("one server loses another target", Kind::Resolved,
            {fires, peerFires, withField(losesTarget, "instance", std::string("db:80")), resolves, end});
        row("both servers lose the target", Kind::Resolved,
            {fires, peerFires, losesTarget, makeEvent(4, "q", kind::targetDown, {{"instance", "app:80"}}), resolves,
                end});
        row("a similar alert fires", Kind::Resolved,
            {fires, alertEvent(5, "p", kind::alertResolved), alertEvent(6, "p", kind::alertFiring, "2"), end});
        row("not delivered", Kind::Failed, {first, makeEvent(5, "a", kind::notificationFailed, {{"to", "hook"}})});
    }

    void classifiesLastNotification()
    {
        QFETCH(const Events, events);
        const auto phone = phoneAt(buildModel(events), 60, false);
        QVERIFY(!phone.recentNotifications.empty());
        QTEST(int(phone.recentNotifications.front().kind), "mark");
        QCOMPARE(phone.receivedCount, int(std::ranges::count(events, kind::notificationReceived, &Event::kind)));
    }

    void resolvedAlertsDoNotHideFiringOne()
    {
        const auto history = buildModel({alertEvent(0, "p", kind::alertFiring),
            alertEvent(5, "p", kind::alertResolved, "2"), alertEvent(6, "p", kind::alertResolved, "3")});
        const auto tokens = makeAlertTokens({{"p", history.alertsAt("p", timeAt(9))}}, timeAt(9), timeAt(2)).at("p");
        QCOMPARE(tokens.size(), std::size_t{3});
        QVERIFY(tokens[0].isResolved && !tokens[1].isResolved);
    }

    void mergedAlertKeepsItsLaterEnd()
    {
        const auto validFor = [](double second, const char* eventKind, double duration) {
            return withField(alertEvent(second, "a", eventKind), "valid_for", duration);
        };
        const auto history = buildModel({validFor(0, kind::alertReceived, 60), validFor(1, kind::alertReceived, 8),
            validFor(1, kind::alertMerged, 59)});
        QVERIFY(!history.alertsAt("a", timeAt(59)).at(0).isResolved);
        QVERIFY(history.alertsAt("a", timeAt(61)).at(0).isResolved);
    }

    void lateMergeDoesNotReviveExpiredAlert()
    {
        const auto history = buildModel({withField(alertEvent(0, "a", kind::alertReceived), "valid_for", 8.0),
            withField(alertEvent(10, "a", kind::alertMerged), "valid_for", 0.0)});
        QVERIFY(history.alertsAt("a", timeAt(9)).at(0).isResolved);
    }

    void alertFollowsSilencesBetweenFlushes_data()
    {
        QTest::addColumn<QString>("matchers");
        QTest::addColumn<int>("silencedAt"); // the silence lasts until second 20, and the group is flushed at 10
        QTest::addColumn<QString>("decision");
        QTest::addColumn<int>("moment");
        QTest::addColumn<QString>("status");
        const QString down = R"({alertname=~"Do.*"})";
        QTest::newRow("before the silence") << down << 15 << reason::deduplicated << 14 << "stays quiet";
        QTest::newRow("new silence") << down << 15 << reason::deduplicated << 16 << "silenced";
        QTest::newRow("other alert") << R"({alertname="Up"})" << 15 << reason::deduplicated << 16 << "stays quiet";
        QTest::newRow("decided after the silence") << down << 5 << reason::deduplicated << 16 << "stays quiet";
        QTest::newRow("silence lasts") << down << 5 << reason::silenced << 19 << "silenced";
        QTest::newRow("silence has ended") << down << 5 << reason::silenced << 21 << "waits for the next flush";
    }
    void alertFollowsSilencesBetweenFlushes()
    {
        QFETCH(const QString, matchers);
        QFETCH(const int, silencedAt);
        QFETCH(const QString, decision);
        QFETCH(const int, moment);
        const char* node = "alertmanager-1";
        auto decided = groupEvent(10, node, kind::decision);
        decided.reason = decision.toStdString();
        StateHistory history;
        history.add({withField(withField(alertEvent(0, node, kind::alertReceived), "valid_for", 60.0), "labels",
                         std::string(R"({alertname="Down"})")),
            makeEvent(silencedAt, node, kind::silenceCreated,
                {{"id", "1"}, {"matchers", matchers.toStdString()}, {"state", "active"},
                    {"ends", formatRfc3339Milli(timeAt(20))}}),
            withField(groupEvent(10, node, kind::groupFlush), "fingerprints", std::string("1")), decided});
        auto snapshot = *test::sampleSnapshot();
        snapshot.runtime = "simulated";
        snapshot.now = timeAt(moment);
        QTEST(history.at(snapshot, {.phone = true}).tokens[node].at(0).status, "status");
    }

    void mergesConsecutiveDeliveryFailures()
    {
        const auto fails = [](double second, const char* node) {
            return makeEvent(second, node, kind::notificationFailed, {{"to", "hook"}});
        };
        const auto history = buildModel({fails(1, "a"), receivedEvent(2, "a", "firing"), fails(3, "a"), fails(4, "b"),
            fails(5, "a"), fails(6, "a")});
        QStringList calls;
        for (const auto& call : phoneAt(history, 9, false).recentNotifications)
            calls << StateText::notificationKind(call, {.labStartTime = timeAt(0)});
        QCOMPARE(
            calls.join(u'|'), QStringLiteral("failed 3× · 00:06|failed 1× · 00:04|firing · 00:02|failed 1× · 00:01"));
        QVERIFY(phoneAt(history, 3, false).isRinging && !phoneAt(history, 6, false).isRinging);
    }

    void reportsHeartbeatMissingAfterTwoIntervals()
    {
        Events events;
        for (const double second : {0, 4, 8, 40})
            events.push_back(receivedEvent(second, "a", "firing", "repeat interval elapsed"));
        const auto history = buildModel(events);
        QVERIFY(isZero(phoneAt(history, 15, true).silentSince));
        QVERIFY(phoneAt(history, 17, true).silentSince == timeAt(8));
        QVERIFY(isZero(phoneAt(history, 17, false).silentSince));
        QVERIFY(isZero(phoneAt(history, 41, true).silentSince));
    }

    /// Prometheus p is stopped for 34 s. In that time, two scrapes by Prometheus q fail. Ten minutes later, the sample
    /// charts must still show p's missing samples and q's failed scrapes.
    void keepsOldScrapeGapAndFailureVisible()
    {
        constexpr int last = int(ScrapeHistory::scrapesMax) + 500, stopSecond = last - 600;
        ScrapeHistory history;
        for (int second = 0; second <= last; ++second) {
            const bool isDown = second == stopSecond + 30 || second == stopSecond + 31;
            if (second == stopSecond)
                history.add(makeEvent(second, "p", kind::nodeStopped));
            if (second < stopSecond || second > stopSecond + 33)
                history.add(makeEvent(second, "p", kind::scrapeOk, {{"to", "app"}}));
            history.add(makeEvent(second + 0.5, "q", isDown ? kind::scrapeFailed : kind::scrapeOk, {{"to", "app"}}));
        }
        const auto strips = history.strips({"p", "q"}, "app", timeAt(last + 1));
        QCOMPARE(formatStrip(strips[0]), QStringLiteral("oo|oo|oooooooooo"));
        QCOMPARE(formatStrip(strips[1]), QStringLiteral("oo|oxxooo|ooooooooooo"));
        QCOMPARE(history.successCount("p", "app", timeAt(last + 1)), last + 1 - 34);
        QCOMPARE(history.successCount("q", "app", timeAt(last + 1)), last + 1 - 2);
        QCOMPARE(history.successCount("p", "app", timeAt(stopSecond + 10)), stopSecond);
        QCOMPARE(history.lastTargetDown({"app"}, timeAt(stopSecond)), std::string());
        QCOMPARE(history.lastTargetDown({"app"}, timeAt(last)), std::string("app"));
    }

    void doesNotClaimLogIsEmptyAfterRestart()
    {
        const auto history = buildHistory<tracking::GossipHistory>({makeEvent(0, "b", kind::nodeStarted),
            receivedEvent(1, "a", "firing"), groupEvent(2, "b", kind::nflogMerged),
            groupEvent(10, "b", kind::nflogLogged, 0), makeEvent(20, "b", kind::nodeStarted),
            makeEvent(29, "b", kind::nodeWiped), makeEvent(30, "b", kind::nodeStarted)});
        const auto logTextAt = [&](double second) {
            const auto log = history.notificationLog("b", timeAt(second));
            return log.newest
                ? StateText::recordTitle(*log.newest) + u'|' + StateText::recordOrigin(*log.newest, timeAt(0))
                : StateText::noEntry(log);
        };
        QCOMPARE(logTextAt(1), QStringLiteral("empty"));
        QCOMPARE(logTextAt(2), QStringLiteral("Down · app|via a · arrived 00:02"));
        QCOMPARE(logTextAt(11), QStringLiteral("resolved: Down · app|written here · 00:10"));
        QCOMPARE(history.notificationLog("b", timeAt(11)).otherCount, 0);
        QCOMPARE(logTextAt(21), QStringLiteral("nothing new since start"));
        QCOMPARE(logTextAt(31), QStringLiteral("empty"));
    }

    void expiresSilenceAndUsesNodeCountAfterRestart()
    {
        const auto history =
            buildHistory<tracking::GossipHistory>({makeEvent(1, "a", kind::silenceCreated,
                                                       {{"id", "1"}, {"matchers", "{a=\"b\"}"}, {"state", "active"},
                                                           {"ends", formatRfc3339Milli(timeAt(10))}}),
                makeEvent(20, "a", kind::nodeStarted)});
        auto node = test::sampleNode("a", lab::NodeKind::Alertmanager, lab::NodeState::Running, "");
        QCOMPARE(StateText::recordTitle(*history.silences(node, timeAt(9)).newest), QStringLiteral("a=\"b\""));
        QCOMPARE(
            StateText::recordTitle(*history.silences(node, timeAt(10)).newest), QStringLiteral("expired: a=\"b\""));
        QCOMPARE(StateText::noSilence(history.silences(node, timeAt(21))), QStringLiteral("none active"));
        node.silencesActive = 2;
        QCOMPARE(StateText::noSilence(history.silences(node, timeAt(21))), QStringLiteral("2 active"));
    }

    void linkNamesActiveSilenceOfAFullExchange()
    {
        const auto merged = [](const char* id, const char* state) {
            return makeEvent(1, "a", kind::silenceMerged, {{"id", id}, {"state", state}, {"from", "b"}});
        };
        const auto history = buildHistory<tracking::GossipHistory>({merged("1", "active"), merged("2", "expired")});
        QCOMPARE(history.recentArrival("a", true, timeAt(2)).value().state, StoredRecord::State::Active);
        auto ofOtherMessage = merged("2", "expired");
        ofOtherMessage.cause = 7;
        const auto separate = buildHistory<tracking::GossipHistory>({merged("1", "active"), ofOtherMessage});
        QCOMPARE(separate.recentArrival("a", true, timeAt(2)).value().state, StoredRecord::State::Expired);
    }

    void linkStopsSayingAllResolvedWhenAlertFiresAgain()
    {
        StateHistory history;
        history.add({groupEvent(2, "b", kind::nflogMerged, 0)});
        lab::Snapshot snapshot;
        snapshot.now = timeAt(4);
        snapshot.nodes = {test::sampleNode("b", lab::NodeKind::Alertmanager, lab::NodeState::Running, "")};
        const auto hasNoteWith = [&](const model::HeldAlert& alert) {
            snapshot.nodes.front().alerts = model::HeldAlerts{alert};
            return !history.at(snapshot, {.phone = true}).linkNotes.empty();
        };
        QVERIFY(hasNoteWith({.isResolved = true, .since = timeAt(3)}));
        QVERIFY(hasNoteWith({.since = timeAt(1)})); // of another group
        QVERIFY(!hasNoteWith({.since = timeAt(3)}));
    }

    void marksOnlyUpdatesSentOverCutLinkAsLost()
    {
        const auto link = [](double second, bool isCut) {
            return withField(
                makeEvent(second, "student", kind::linkChanged, {{"from", "a"}, {"to", "b"}}), "cut", isCut);
        };
        const auto gossip = [](double second, const char* message, const char* transport) {
            return makeEvent(
                second, "a", kind::gossipSend, {{"to", "b"}, {"message", message}, {"transport", transport}});
        };
        const auto history = buildHistory<tracking::GossipHistory>({gossip(0, "nflog", "udp"), link(1, true),
            gossip(2, "ping", "udp"), gossip(2, "nflog", "tcp"), gossip(4, "nflog", "udp"), link(6, false),
            gossip(7, "nflog", "udp"), link(9, true), gossip(10, "silence", "udp")});
        QVERIFY(history.lostGossip(timeAt(3)).empty());
        QVERIFY((history.lostGossip(timeAt(5)) == std::vector<LostGossip>{{.from = "a", .to = "b"}}));
        QVERIFY(history.lostGossip(timeAt(8)).empty());
        QVERIFY(
            (history.lostGossip(timeAt(11)) == std::vector<LostGossip>{{.from = "a", .to = "b", .isSilence = true}}));
    }

    void exerciseShowsExpectedState_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QStringList>("expectedTexts");
        const auto row = [](const char* name, const QStringList& shown) { QTest::newRow(name) << name << shown; };
        row("lose-one-prometheus",
            {"its scrapes of prometheus-2", "its scrapes of prometheus-1", "from alertmanager-"});
        row("two-histories", {"by prometheus-2"});
        row("silence-sync", {"written here", "via alertmanager-2", "expired: InstanceDown"});
        row("split-brain", {"duplicate", "log entry lost"});
        row("silence-in-a-split", {"Silences: none active", "packet lost", "via alertmanager-2"});
        row("ill-pager", {": failed ", "duplicate"});
        row("watchdog", {"no heartbeat", ": heartbeat", "false “resolved”"});
        row("ghost", {"out of date"});
        row("false-all-clear", {"false “resolved”"});
        row("false-resolved", {"false “resolved”"});
        row("when-will-it-ring", {"reminder", "AppDown · 2 alerts"});
    }

    /// Solves the exercise and verifies that every text in `shown` appears in a node's description at some time. Other
    /// warnings, such as "duplicate", must never appear. The receiver's notification count must match the snapshot.
    /// Rewinding must give the state that was shown live.
    void exerciseShowsExpectedState()
    {
        QFETCH(const QString, name);
        QFETCH(const QStringList, expectedTexts);
        StateHistory history;
        QString allText;
        std::vector<std::pair<lab::Snapshot, TopologyState>> moments;
        test::playLab(name, [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            history.add(events);
            const auto state = history.at(snapshot, history.forStep(snapshot, snapshot.guide, -1).parts);
            for (const auto& node : snapshot.nodes) {
                allText += StateText::accessibleDescription(state, node) + u'\n';
                if (const auto* card = state.findCard(node.name); card && card->phone)
                    QCOMPARE(card->phone->receivedCount, node.notificationsSent);
            }
            moments.emplace_back(snapshot, state);
        });
        for (const auto& expectedText : expectedTexts)
            QVERIFY2(allText.contains(expectedText), qPrintable(expectedText));
        for (const QString mark : {"duplicate", "out of date", "false “resolved”", ": failed ", "no heartbeat"})
            QVERIFY2(expectedTexts.contains(mark) || !allText.contains(mark), qPrintable(mark));
        for (const auto& [snapshot, liveState] : moments) {
            const auto past = history.at(snapshot, liveState.parts);
            QVERIFY(past.hasSameParts(liveState) && past.lostGossip == liveState.lostGossip);
            for (const auto& [node, card] : liveState.cards) {
                const auto& pastCard = *past.findCard(node);
                QVERIFY2(pastCard.scrapeCounts == card.scrapeCounts && pastCard.log == card.log &&
                        pastCard.silences == card.silences && pastCard.phone == card.phone,
                    node.c_str());
            }
        }
    }

    static void originAppearsOnlyAfterTheAnswer_data()
    {
        QTest::addColumn<int>("step");
        QTest::newRow("silence-sync") << 1;
        QTest::newRow("lose-one-prometheus") << 2;
    }

    /// The step asks how a record has reached the second Alertmanager.
    static void originAppearsOnlyAfterTheAnswer()
    {
        QFETCH(const int, step);
        StateHistory history;
        QString whileOpen, afterwards;
        test::playLab(QTest::currentDataTag(), [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            history.add(events);
            QString& text = snapshot.guide.currentStep > step ? afterwards : whileOpen;
            if (snapshot.guide.currentStep < step || !text.isEmpty())
                return;
            for (const auto& node : snapshot.nodes)
                text += StateText::accessibleDescription(history.forStep(snapshot, snapshot.guide, step), node);
        });
        QVERIFY2(whileOpen.contains("arrived") && !whileOpen.contains("via alertmanager-"), qPrintable(whileOpen));
        QVERIFY2(afterwards.contains("via alertmanager-"), qPrintable(afterwards));
    }
};

HALAB_TEST(StateHistoryTest, "state_history")
#include "state_history_test.moc"
