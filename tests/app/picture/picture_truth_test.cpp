// Solves every lab in simulation, and compares cards, phones and the timeline with what the nodes' HTTP APIs report. It
// compares at the end of every step, at every event of the timeline, and when a notification log entry arrives.
// The same run shows whether the cards tell the lab's timeline, and whether the picture fits its space.
// Further runs make random mistakes: HALAB_SEEDS=20 plays every lab with 20 seeds, from HALAB_SEED on.

#include "app/guide/mistake_maker.h"
#include "app/picture/caption_claims.h"
#include "app/picture/picture_space.h"
#include "app/played_lab.h"
#include "base/json.h"
#include "cluster/picture/figures.h"
#include "common/node_state/state_history.h"
#include "common/node_state/state_texts.h"
#include "host/vocabulary.h"
#include "lab/words/step_timeline.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/sweep.h"

#include <QDir>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class PictureTruthTest : public QObject {
    Q_OBJECT

    /// Returns the API path that reports the state of a node of this kind, or nullptr.
    static const char* pathOf(lab::NodeKind kind)
    {
        using enum lab::NodeKind;
        return kind == Prometheus  ? "/api/v1/alerts"
            : kind == Alertmanager ? "/api/v2/alerts"
            : kind == Receiver     ? "/api/notifications"
                                   : nullptr;
    }

    static std::string describeFlags(bool isPending, bool isSilenced, bool isInhibited)
    {
        return std::string(isPending ? " pending" : "") + (isSilenced ? " silenced" : "") +
            (isInhibited ? " inhibited" : "");
    }

    static QString reportedBy(lab::NodeKind kind, const json::Value& response)
    {
        const auto& list = kind == lab::NodeKind::Prometheus ? response["data"]["alerts"] : response;
        QStringList out;
        for (std::size_t i = 0; i < list.size(); ++i) {
            const auto& entry = list.at(i);
            out << QString::fromStdString(kind == lab::NodeKind::Receiver ? entry["status"].text()
                                                                          : entry["labels"]["alertname"].text() +
                        describeFlags(entry["state"].text() == "pending", entry["status"]["silencedBy"].size() > 0,
                            entry["status"]["inhibitedBy"].size() > 0));
        }
        out.sort();
        return out.join(", ");
    }

    /// The views' data for one run.
    struct Picture {
        StateHistory history;
        lab::StepTimelineBuilder timeline;
        std::map<std::string, std::vector<Time>> starts;

        /// Compares the running waits and notifications in an Alertmanager's row with the status of its alerts.
        QStringList findTimelineContradictions(const std::string& node, const model::HeldAlerts& alerts, Time at) const
        {
            using Kind = lab::TimelineBlock::Kind;
            using enum model::AlertPhase;
            std::set<Kind> running;
            for (const auto& block : timeline.blocks(zeroTime, at))
                if (block.node == node && block.isOpen())
                    running.insert(block.kind);
            const auto holds = [&](const std::set<model::AlertPhase>& phases) {
                return std::ranges::any_of(alerts, [&](const auto& alert) { return phases.contains(alert.phase); });
            };
            QStringList out;
            // A muted alert waits in its group, too, and a flush may begin with alerts that have changed since.
            if (running.contains(Kind::GroupWait) ? alerts.empty() : holds({StartDelay, GroupWait}))
                out << "but the story differs about the group wait";
            if (running.contains(Kind::Notification) && !holds({Sending, Failing}))
                out << "but it notifies in the story";
            if (holds({Sending}) && !running.contains(Kind::Notification))
                out << "but it does not notify in the story";
            return out;
        }

        QString shownFor(const lab::NodeView& node, const lab::Snapshot& snapshot) const
        {
            const Time at = snapshot.now;
            // A receiver reports only what it has received since its last start.
            const Time start = *std::prev(std::ranges::upper_bound(starts.at(node.name), at));
            auto state = history.at(snapshot, {.phone = true}, start);
            QStringList out;
            const auto& alerts = std::ranges::find(snapshot.nodes, node.name, &lab::NodeView::name)->alerts;
            for (const auto& alert : alerts.value_or(model::HeldAlerts())) {
                using Phase = model::AlertPhase;
                if (alert.isResolved)
                    continue;
                const std::string name(alert.labels.get("alertname"));
                out << QString::fromStdString(
                    name + describeFlags(alert.phase == Phase::Pending, alert.isSilenced, alert.isInhibited));
                // A flush that is under way has already passed its mute stages.
                const bool looksMuted = alert.phase == Phase::Silenced || alert.phase == Phase::Inhibited;
                const auto showsAlert = [&](const CardToken& token) {
                    return token.phase == alert.phase && token.title.startsWith(name.c_str());
                };
                if ((alert.phase < Phase::PeerWait && looksMuted != (alert.isSilenced || alert.isInhibited)) ||
                    std::ranges::none_of(state.tokens[node.name], showsAlert))
                    out << "but not on the card";
            }
            if (const auto phone = state.cards[node.name].phone)
                out = QStringList(phone->firingCount, "firing") + QStringList(phone->resolvedCount, "resolved");
            using enum lab::TimelineBlock::Kind;
            const auto inTimeline =
                std::ranges::count_if(timeline.blocks(zeroTime, at), [&](const lab::TimelineBlock& block) {
                    return block.node == node.name && block.from >= start &&
                        (block.kind == Received || (block.isOpen() && (block.kind == Pending || block.kind == Firing)));
                });
            out.sort();
            if (node.kind == lab::NodeKind::Alertmanager && alerts)
                out << findTimelineContradictions(node.name, *alerts, at);
            if (node.kind != lab::NodeKind::Alertmanager && inTimeline != out.size())
                out << QString("but %1 in the story").arg(inTimeline);
            return out.join(", ");
        }
    };

    /// Patterns that a badge or token of the lab must match at some time.
    const QMultiMap<QString, QString> m_expectedCardTexts{
        {"lose-one-prometheus", "alertmanager-2: InstanceDown.*: waits 3 s, .* left"},
        {"lose-one-prometheus", "alertmanager-2: InstanceDown.*: stays quiet, already sent"},
        {"tell-every-one", "alertmanager-.: AppDown · app-1: "},
        {"one-label-too-many", "alertmanager-1: AppDown · replica="}, // two alerts with one name
        {"rolling-upgrade", "alertmanager-.: .*: start delay, .* left"},
        {"rolling-upgrade", "alertmanager-.: PageSlow.*: inhibited"},
        {"ghost", "alertmanager-3: .*: holds old “firing”"},
        {"ghost", "alertmanager-3: .*: sent old “firing”"},
        {"when-will-it-ring", ": reminder due in .* s"},
        {"when-will-it-ring", ": reminder due, waits for a flush"},
        {"lose-one-prometheus", "^alertmanager-1: .* by prometheus-1.* by prometheus-2"},
        {"watchdog", ": expires in .* s"},
        {"false-all-clear", ": expired · "},
        {"elected-replica", "store: keeps only prometheus-"},
        {"lose-one-prometheus", "^prometheus-1 to prometheus-2: last scrape failed"},
        {"lose-one-prometheus", "^alertmanager-1 to alertmanager-2: log entry: InstanceDown was sent"},
        {"silence-sync", "^alertmanager-2 to alertmanager-1: silence for InstanceDown"},
        {"silence-sync", "^alertmanager-1 to alertmanager-2: end of the silence for InstanceDown"},
        {"name-each-other", "^alertmanager-3 to alertmanager-1: 3 joins failed"},
        {"half-a-reload", "^alertmanager-2: .*keys · bold: used here: .*job=.*\\{alertname=.AppDown.\\}"},
        {"lost-silences", "^alertmanager-1: .*1 in memory, 0 in the snapshot on disk"},
        {"lost-silences", "^alertmanager-2: .*0 in memory, 1 in the snapshot on disk"},
        {"lost-silences", "^alertmanager-1: .*1 lost: 0 in memory, 0 in the snapshot on disk"},
        {"lost-silences", "^alertmanager-2: disk wiped$"},
        {"lost-silences", "^alertmanager-2: (disk wiped, )?restarted$"}, // a start is no reload
        {"quiet-upgrade", "^alertmanager-3: v0.28 · no volume$"},
        {"quiet-upgrade", "^alertmanager-3: v0.33 · no volume$"},
        {"one-store-for-two", "^prometheus-2: no external labels$"},
        {"one-store-for-two", "^prometheus-2: replica=.b.$"},
        {"safe-drain", "^prometheus-0: evicted, restarted$"},
        {"store-away", "prometheus-1: samples wait for store"},
    };
    std::optional<test::PictureSpace> m_space;

    static QStringList cardTextsOf(const StateHistory& history, const lab::Snapshot& snapshot)
    {
        QStringList out;
        for (const auto& [node, action] :
            history.forStep(snapshot, snapshot.guide, snapshot.guide.currentStep - 1).actions)
            out << QString("%1: %2").arg(node.c_str(), action);
        const auto state = history.forStep(snapshot, snapshot.guide, -1);
        for (const auto& note : state.linkNotes)
            out << QString("%1 to %2: %3").arg(note.from.c_str(), note.to.c_str(), note.texts.first());
        for (const auto& link : snapshot.links)
            out << QString("%1 to %2: %3").arg(link.from.c_str(), link.to.c_str(), link.deadEnd.c_str());
        for (const auto& node : snapshot.nodes)
            out << QString("%1: %2").arg(node.name.c_str(), StateText::accessibleDescription(state, node))
                << QString::fromStdString(node.name + ": " + lab::picture::nodeTagsText(node));
        for (const auto& [node, tokens] : state.tokens)
            for (const auto& token : tokens)
                out << QString("%1: %2: %3").arg(node.c_str(), token.title, token.status).replace(QChar::Nbsp, u' ');
        return out;
    }

    static QStringList heldTextsOf(const StateHistory& history, const lab::GuideView& guide, std::size_t step)
    {
        const auto& moment = *guide.steps[step].outcome;
        const auto state = history.forOutcome(moment, guide);
        QStringList out;
        for (const auto& node : moment.snapshot->nodes)
            out << StateText::accessibleDescription(state, node) + node.stateText.c_str();
        return out;
    }

    static constexpr auto requestTimeout = 20ms;

    /// Runs the lab until all requests have ended. Adds a snapshot whenever an alert's status may have changed.
    static void followAlerts(lab::Session& session, std::vector<lab::Snapshot>& snapshots)
    {
        auto& world = session.world();
        bool hasChanged = false;
        const int subscription = world.trace().subscribe([&](const Event& event) {
            hasChanged = hasChanged || (event.kind.starts_with("alert.") && event.field("fingerprint")) ||
                event.kind.starts_with("silence.") || event.kind.starts_with("node.") ||
                event.kind == kind::notificationReceived || event.kind == kind::configReloaded;
        });
        for (const Time end = world.now() + requestTimeout; world.now() < end; hasChanged = false) {
            world.runUntil([&] { return hasChanged; }, end - world.now());
            snapshots.push_back(session.snapshot());
        }
        world.trace().unsubscribe(subscription);
    }

private Q_SLOTS:
    void initTestCase()
    {
        test::shareDrillRuns();
        test::LabWindow::useOwnSettings();
        m_space.emplace();
        for (const auto& name : m_expectedCardTexts.uniqueKeys())
            QVERIFY2(QDir(test::LabWindow::labs()).exists(name), qPrintable(name));
    }

    void cleanupTestCase() { m_space.reset(); }

    void pictureMatchesTheNodes_data()
    {
        QTest::addColumn<test::LabVersion>("version");
        QTest::addColumn<int>("seed"); // of the mistakes; 0 for none
        for (const auto& version : test::sweptVersions())
            QTest::newRow(version.rowName().constData()) << version << 0;
        for (const auto& name : halab::test::guidedLabs()) {
            const bool isAlwaysTried =
                QStringList{"silence-sync", "lose-one-prometheus", "split-brain", "lost-silences", "rolling-upgrade"}
                    .contains(name);
            const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
            const int count = std::max(int(isAlwaysTried), qEnvironmentVariableIntValue("HALAB_SEEDS"));
            for (int seed = first; seed < first + count; ++seed)
                QTest::addRow("%s with mistakes %d", qPrintable(name), seed) << test::LabVersion{name} << seed;
        }
        QTest::newRow("feedback that counts, before the count begins") << test::LabVersion{"ill-pager"} << 17;
    }

    void pictureMatchesTheNodes()
    {
        QFETCH(const test::LabVersion, version);
        QFETCH(const int, seed);
        const QString& name = version.name;
        const bool expectsCardTexts = seed == 0 && version.part == lab::LabPart::Long;
        struct Report {
            lab::NodeView node;
            std::shared_ptr<std::vector<lab::Snapshot>> snapshots; ///< From the request on, after each change.
            Time answeredAt;
            QString text;
        };
        Picture picture;
        std::vector<Report> reports;
        std::map<std::size_t, QStringList> heldTexts; // by step
        QStringList cardTexts;
        m_space->beginLab();
        // Not qHash(), which differs between processes even with a fixed seed.
        test::MistakeMaker mistakes((std::uint64_t{qChecksum(name.toUtf8())} << 32U) + std::uint64_t(seed));
        int comparedCount = 0;
        const auto compareReports = [&] {
            for (const auto& report : std::exchange(reports, {})) {
                ++comparedCount;
                // The node answered at some moment between the request and the response.
                QStringList shown;
                for (const auto& snapshot : *report.snapshots)
                    if (!shown.contains(report.text))
                        shown << picture.shownFor(report.node, snapshot);
                QVERIFY2(shown.contains(report.text),
                    qPrintable(QString("%1 at %2 s has [%3], but shows [%4] after %5")
                                   .arg(report.node.name.c_str())
                                   .arg(seconds(report.answeredAt - report.snapshots->front().startedAt))
                                   .arg(report.text, shown.last(), mistakes.log())));
            }
        };
        const auto onSnapshot = [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            picture.history.add(events);
            if (seed == 0)
                m_space->observe(snapshot, picture.history);
            if (expectsCardTexts && m_expectedCardTexts.contains(name))
                cardTexts << cardTextsOf(picture.history, snapshot);
            for (const auto& event : events) {
                picture.timeline.onEvent(event);
                if (event.kind == kind::nodeStarted)
                    picture.starts[event.node].push_back(event.at);
            }
            compareReports();
            for (std::size_t i = 0; i < snapshot.guide.steps.size(); ++i)
                if (snapshot.guide.steps[i].outcome && !heldTexts.contains(i))
                    heldTexts[i] = heldTextsOf(picture.history, snapshot.guide, i);
        };
        const auto askNodes = [&](lab::Session& session) {
            session.world().runUntil([] { return false; }, 1us); // lets the other events of this instant happen
            const auto snapshots = std::make_shared<std::vector<lab::Snapshot>>(1, session.snapshot());
            for (const auto& node : snapshots->front().nodes) {
                if (node.state != lab::NodeState::Running || !pathOf(node.kind))
                    continue;
                http::Request request;
                request.path = pathOf(node.kind);
                session.request(node.name, request, requestTimeout,
                    [&reports, &session, node, snapshots](const Result<http::Response>& response) {
                        if (const auto body = json::parse(response ? response->body : ""))
                            reports.push_back({node, snapshots, session.world().now(), reportedBy(node.kind, *body)});
                    });
            }
            followAlerts(session, *snapshots);
        };
        // Five minutes later, each finished step still holds the same picture.
        const auto waitAndCompareMoments = [&](lab::Session& session) {
            if (seed != 0 || session.exercise().isChallenge())
                return;
            auto& trace = session.world().trace();
            const int subscription = trace.subscribe([&](const Event& event) { picture.history.add({event}); });
            session.world().runUntil([] { return false; }, 5min);
            trace.unsubscribe(subscription);
            const auto guide = session.snapshot().guide;
            for (std::size_t i = 0; i < guide.steps.size(); ++i)
                QCOMPARE(heldTexts.contains(i), guide.steps[i].outcome != nullptr);
            for (const auto& [step, texts] : heldTexts)
                QCOMPARE(heldTextsOf(picture.history, guide, step), texts);
        };
        test::CaptionClaims captions;
        QStringList problems;
        bool hasAsked = false;
        test::playLab(
            name, onSnapshot, waitAndCompareMoments, askNodes,
            [&](lab::Session& session) {
                if (!std::exchange(hasAsked, true)) // mistakes may end a challenge before its first event
                    askNodes(session);
                for (const auto& problem : captions.findProblems(session))
                    if (problems.filter(problem).isEmpty())
                        problems << QString("%1 s: %2")
                                        .arg(seconds(session.world().now() - session.startedAt()))
                                        .arg(problem);
                return seed != 0 && mistakes.act(session);
            },
            version.part);
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join('\n') + "\nafter " + mistakes.log()));
        QVERIFY(seed != 0 || name != "lose-one-prometheus" || version.part == lab::LabPart::Goal ||
            captions.judgedCount() > 0);
        if (seed == 0)
            m_space->verifyLab(name);
        cardTexts.removeDuplicates();
        for (const auto& pattern : m_expectedCardTexts.values(expectsCardTexts ? name : QString()))
            QVERIFY2(!cardTexts.filter(QRegularExpression(pattern)).isEmpty(),
                qPrintable(pattern + " in " + cardTexts.join("; ")));
        QVERIFY(comparedCount > 0);
    }
};

HALAB_TEST(PictureTruthTest, "picture_truth")
#include "picture_truth_test.moc"
