// Plays the incidents of the lab on-call in simulation, with right, lazy and half repairs.

#include "lab/loading/lab_bundle.h"
#include "lab/pilot/variation_run.h"
#include "lab/recording/recorder.h"
#include "lab/recording/regrader.h"
#include "lab/support.h"
#include "support/forked.h"
#include "support/incidents.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class OnCallTest : public QObject {
    Q_OBJECT

    using Session = halab::lab::Session;
    using Repair = std::function<void(Session&)>;

    static std::unique_ptr<Session> open(std::uint64_t number, bool records = false)
    {
        auto session = Session::open({.labFolder = halab::test::onCallFolder(),
                                         .runtime = "simulated",
                                         .seed = number,
                                         .headless = true,
                                         .records = records})
                           .value();
        session->world().runUntil([&] { return session->runner().isReady(); }, 5min);
        return session;
    }

    static void pass(Session& session, halab::Duration time)
    {
        session.world().runUntil([] { return false; }, time);
    }

    /// Presses the button, and returns true if the incident is solved.
    static bool repeatOutage(Session& session)
    {
        if (!session.play())
            qFatal("%s", lt::describe(session).data());
        pass(session, 11s); // the verdicts of an earlier try last until the outage starts
        const auto& runner = session.runner();
        session.world().runUntil([&] { return runner.isFinished() || runner.hasFailed(); }, 40s);
        return runner.isFinished();
    }

    /// Sets a value in a file of both servers of a program, or only of those with these numbers, and reloads them.
    static Repair edit(const std::string& program, const std::string& file, const std::string& path,
        const std::string& value, const std::string& servers = "12")
    {
        return [=](Session& session) {
            for (const char server : servers) {
                const auto node = program + '-' + server;
                QVERIFY(session.perform({.fault = "config.set",
                                            .node = node,
                                            .otherNode = {},
                                            .file = "/etc/" + program + '/' + file,
                                            .path = path,
                                            .text = value},
                    halab::lab::Actor::Student));
                (void)lt::act(session, "reload", node); // the cause may be that it is down
            }
        };
    }

    static void muteEverything(Session& session)
    {
        halab::http::Request request;
        request.method = "POST";
        request.path = "/api/v2/silences";
        request.headers = {{"Content-Type", "application/json"}};
        request.body = R"({"matchers": [{"name": "alertname", "value": ".+", "isRegex": true}], "createdBy": "me",
            "comment": "quiet", "startsAt": "2000-01-01T00:00:00Z", "endsAt": "2200-01-01T00:00:00Z"})";
        int accepted = 0;
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            session.request(
                node, request, 500ms, [&](const auto& response) { accepted += response && response->status == 200; });
        pass(session, 1s);
        QVERIFY(accepted > 0);
    }

    static void removeReplica(Session& session)
    {
        for (const char* node : {"prometheus-2", "alertmanager-2"})
            (void)lt::act(session, "kill", session.exercise().values.at(node));
    }

    /// Returns everything that a view can draw of the cluster and of the guide, with the app's name removed.
    static QString describeViews(Session& session)
    {
        const auto snapshot = session.snapshot();
        const auto& step = snapshot.guide.steps.front();
        std::string out = snapshot.guide.finishText + snapshot.guide.narration + step.takeaway + step.tryCommand +
            step.stage.page + snapshot.guide.incident.value_or(halab::lab::IncidentView()).cause;
        for (const auto& node : snapshot.nodes)
            out += node.name + node.stateText + node.badge + node.receiverFault +
                std::to_string(
                    int(node.state) + node.members + node.alertsFiring + node.silencesActive + node.targetsUp) +
                '\n';
        for (const auto& link : snapshot.links)
            out += link.from + link.to + link.fault + link.deadEnd + link.blockedTraffic +
                std::to_string(link.wrongPort + int(link.cut) + int(link.areNotPeers)) + '\n';
        for (const auto& hint : step.hints)
            out += "hint " + hint.text;
        out += std::to_string(snapshot.guide.obstacles.size() + snapshot.guide.warnings.size() +
            snapshot.guide.forks.size() + snapshot.guide.formDefaults.settings.size() + step.stage.faults.size());
        auto lines =
            QString::fromStdString(out).replace(session.exercise().values.at("shop").c_str(), "app").split(u'\n');
        lines.sort();
        return lines.join(u'\n');
    }

    static halab::Result<halab::lab::Exercise> loadWithCause(const std::string& cause)
    {
        auto files = halab::lab::layoutOf(halab::lab::recordedLabOf(halab::test::loadIncident(1)));
        files["labs/on-call/causes/mine.yaml"] = cause;
        auto causes = halab::test::onCallCauses();
        causes.push_back({.id = "mine", .exercise = {}});
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = files});
        return halab::lab::loadExercise(
            host.disk(), "labs/on-call", {}, halab::lab::findIncidentNumber(causes, "mine"));
    }

    /// Returns the cause that the manual shows to teachers.
    static std::string manualsCause()
    {
        const auto page = halab::makeMachineHost()->host().disk().read(lt::sourceFolder() + "/docs/on-call.md").value();
        return QString::fromStdString(page).section("```yaml\n", 1).section("```", 0, 0).toStdString();
    }

private Q_SLOTS:
    static void hasEnoughCausesAndVariesThem()
    {
        std::map<std::string, int> complaints;
        std::set<std::string> names;
        for (const auto& exercise :
            halab::lab::loadEachCause(halab::makeMachineHost()->host().disk(), halab::test::onCallFolder())) {
            QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
            ++complaints[halab::test::statedComplaint(*exercise)];
            names.insert(exercise->values.at("shop") + exercise->values.at("mon-1"));
            QVERIFY(halab::test::guidedLabs().contains(exercise->incident->cause.exercise.c_str()));
            for (const std::string program : {"prometheus", "alertmanager"})
                for (const auto& [path, text] : exercise->node(program + "-1")->files)
                    QVERIFY(path.ends_with("heartbeat.yml") || text != exercise->node(program + "-2")->files.at(path));
        }
        QVERIFY(halab::test::onCallCauses().size() >= 24);
        QVERIFY(complaints["missing"] >= 10);
        QCOMPARE(complaints.size(), 4);
        QVERIFY(names.size() > 5);
    }

    static void complaintHappensUnseenAndRepairPasses_data() { halab::test::addCauseRows(false); }
    static void complaintHappensUnseenAndRepairPasses()
    {
        QFETCH(const quint64, number);
        static const auto viewsOfAnother = [] {
            const auto other = open(1);
            pass(*other, 1s);
            return describeViews(*other);
        }();
        const auto session = open(number);
        QCOMPARE(
            halab::test::findComplaint(*session).c_str(), halab::test::statedComplaint(session->exercise()).c_str());
        pass(*session, 1s + number * 137 % 6000 * 1ms);
        QCOMPARE(describeViews(*session), viewsOfAnother);
        QVERIFY2(lt::playSolved(*session, 1min), lt::describe(*session).constData());
        QVERIFY(
            session->snapshot().guide.finishText.find(session->exercise().incident->proofCommand) != std::string::npos);
    }

    static void lazyRepairsFail_data() { halab::test::addCauseRows(true); }
    static void lazyRepairsFail()
    {
        QFETCH(const quint64, number);
        const std::map<std::string, Repair> repairs{{"muting", muteEverything}, {"no replica", removeReplica},
            {"no rule", edit("prometheus", "apps.yml", {}, "groups: []\n")}};
        const auto session = open(number);
        for (const auto& repair : repairs)
            halab::test::verifyInFork([&] {
                repair.second(*session);
                QVERIFY2(!repeatOutage(*session), repair.first.c_str());
            });
        QVERIFY2(!repeatOutage(*session), "no repair");
        pass(*session, 30s);
        QVERIFY2(lt::playSolved(*session, 1min), lt::describe(*session).constData());
    }

    static void judgesOtherRepairsByTheirEffect()
    {
        const auto route = [](const char* path, const char* value, const char* servers) {
            return edit("alertmanager", "alertmanager.yml", path, value, servers);
        };
        const Repair cutFromPager = [](Session& session) {
            QVERIFY(lt::setLink(session, "alertmanager-2", "pager", {.cut = true}));
        };
        const std::vector<std::tuple<std::string, Repair, bool>> cases{
            {"severity-mismatch", route("route.routes.2.matchers.0", R"(severity=~"(?i)critical")", "12"), true},
            {"route-shadowed", route("route.routes.1.receiver", "pager", "12"), true},
            {"route-shadowed", route("route.routes.1.receiver", "pager", "1"), false},
            {"for-too-long", edit("prometheus", "apps.yml", "groups.0.rules.0.for", "0s"), true},
            {"for-too-long", edit("prometheus", "apps.yml", "groups.0.rules.0.for", "4s", "2"), false},
            {"replica-label", edit("prometheus", "prometheus.yml", "global.external_labels.replica", "both"), true},
            {"peer-port", route("route.routes.2.receiver", "chat", "2"), false},
            {"peer-port", cutFromPager, false},
        };
        for (const auto& [cause, repair, passes] : cases) {
            const auto session = open(halab::test::incidentWith(cause));
            repair(*session);
            QVERIFY2(repeatOutage(*session) == passes, QByteArray(cause.c_str() + lt::describe(*session)).constData());
        }
    }

    static void hintsNarrowOneStageAtATime()
    {
        const auto session = open(halab::test::incidentWith("route-shadowed"));
        std::size_t index = 0;
        for (const char* start : {"The rules are not", "Sending is not", "Look at the routing", "Take the labels"}) {
            QCOMPARE(session->snapshot().guide.steps.front().hints.size(), index + 1);
            QVERIFY(session->showHint(index));
            QVERIFY(session->snapshot().guide.steps.front().hints[index++].text.starts_with(start));
        }
        QVERIFY(!session->showHint(index));
    }

    static void replayAndRecordingHaveTheSameIncident()
    {
        const auto number = halab::test::incidentWith("gossip-blocked");
        const auto replay =
            halab::lab::VariationRun::runToEnd({.labFolder = halab::test::onCallFolder(), .timing = {}, .seed = number})
                .value();
        QVERIFY2(replay.summary.starts_with("2 notifications"), replay.summary.c_str());
        QVERIFY(std::ranges::any_of(replay.frames.back()->links, &halab::lab::LinkView::cut));

        const auto session = open(number, true);
        QVERIFY(session->perform(
            {.fault = "heal", .node = "alertmanager-1", .otherNode = "alertmanager-2"}, halab::lab::Actor::Student));
        QVERIFY(repeatOutage(*session));
        const auto recording = halab::lab::readRecording(session->recording({}).value()).value();
        const auto regrader = halab::lab::Regrader::create(recording).value();
        regrader->finish();
        QCOMPARE(regrader->guide().score, 100);
        QCOMPARE(regrader->guide().finishText, session->snapshot().guide.finishText);
        QVERIFY(halab::lab::LabBundle::read(halab::makeMachineHost()->host().disk(), halab::test::onCallFolder()));
    }

    static void newCauseTakesOnlyItsShareOfTheNumbers()
    {
        auto causes = halab::test::onCallCauses();
        causes.push_back({.id = "mine", .exercise = {}});
        int taken = 0;
        for (std::uint64_t number = 1; number <= 1000; ++number) {
            const auto id = halab::lab::selectCause(causes, number).id;
            taken += int(id == "mine");
            QVERIFY(id == "mine" || id == halab::lab::selectCause(halab::test::onCallCauses(), number).id);
        }
        QVERIFY(taken > 0 && taken < 100);
    }

    static void playsTheCauseOfTheManual()
    {
        const auto session =
            Session::open({.runtime = "simulated", .headless = true}, loadWithCause(manualsCause()).value()).value();
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 5min));
        QCOMPARE(halab::test::findComplaint(*session).c_str(), "missing");
        QVERIFY2(lt::playSolved(*session, 1min), lt::describe(*session).constData());
    }

    static void reportsMistakesInTheFileOfTheCause()
    {
        const std::vector<std::array<std::string, 3>> cases{
            {"complaint: missing", "complaint: late", "must be one of: missing,"},
            {"stage: routing", "stage: [1]", "must be one of: rule,"},
            {"hint:", "tip:", "needs the key “hint”"},
            {"hint:", "hint: x {{do fly}}", "in {{do fly}}"},
            {"at: [alertmanager-1,", "at: [nobody,", "there is no node “nobody”"},
            {"file: alertmanager.yml", "file: other.yml", "has no file “other.yml”"},
            {R"(replace: "group_wait: 2s")", "replace: receiver", "must occur exactly once"},
            {"edits:", "setup: [{kill: nobody}]\nedits:", "there is no node “nobody”"},
        };
        for (const auto& [piece, replacement, message] : cases) {
            const auto exercise = loadWithCause(lt::with(manualsCause(), piece, replacement));
            QVERIFY2(!exercise, replacement.c_str());
            const auto& error = exercise.error();
            QVERIFY2(
                error.file.ends_with("mine.yaml") && error.line > 0 && error.message.find(message) != std::string::npos,
                error.toString().c_str());
        }
    }
};

HALAB_TEST(OnCallTest, "on_call")
#include "on_call_test.moc"
