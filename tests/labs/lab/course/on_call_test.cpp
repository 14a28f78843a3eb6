// Plays the incidents of the lab on-call in simulation, and loads its causes. lab.incident_verdict tries repairs.

#include "base/clock_text.h"
#include "base/text.h"
#include "exercise/incident_report.h"
#include "lab/course/incident_repairs.h"
#include "lab/loading/lab_bundle.h"
#include "lab/pilot/variation_run.h"
#include "lab/recording/recorder.h"
#include "lab/recording/regrader.h"
#include "lab/support.h"
#include "support/incidents.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace it = halab::test::incident;
namespace lt = halab::test::lab;

class OnCallTest : public QObject {
    Q_OBJECT

    using Session = halab::lab::Session;

    /// Returns everything that a view can draw of the cluster and of the guide, with the app's name removed.
    static QString describeViews(Session& session)
    {
        const auto snapshot = session.snapshot();
        const auto& step = snapshot.guide.steps.front();
        std::string out =
            snapshot.guide.finishText + snapshot.guide.narration + step.takeaway + step.tryCommand + step.stage.page;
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

    static halab::Result<halab::lab::Exercise> loadWithCause(
        const std::string& cause, const std::string& appName = "shop")
    {
        auto files = halab::lab::layoutOf(halab::lab::recordedLabOf(halab::test::loadIncident(1)));
        auto& lab = files.at("labs/on-call/lab.yaml");
        lab = lt::with(lab, "[shop, ShopDown, sales]", '[' + appName + ", ShopDown, sales]");
        files["labs/on-call/causes/mine.yaml"] = cause;
        auto causes = halab::test::onCallCauses();
        causes.push_back({.id = "mine"});
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = files});
        return halab::lab::loadExercise(
            host.disk(), "labs/on-call", {}, halab::lab::findIncidentNumber(causes, "mine"));
    }

    /// Returns the cause that the manual shows to teachers.
    static std::string manualsCause()
    {
        const auto page =
            halab::makeMachineHost()->host().disk().read(lt::sourceFolder() + "/docs/lesson-reference.md").value();
        return QString::fromStdString(page).section("```yaml\n", 1).section("```", 0, 0).toStdString();
    }

private Q_SLOTS:
    static void hasEnoughCausesAndVariesThem()
    {
        std::map<std::string, int> complaints;
        std::map<int, int> levels;
        std::set<std::string> names, topologies;
        for (const auto& exercise :
            halab::lab::loadEachCause(halab::makeMachineHost()->host().disk(), halab::test::onCallFolder())) {
            QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
            ++complaints[halab::test::statedComplaint(*exercise)];
            names.insert(exercise->values.at("shop") + exercise->values.at("mon-1"));
            ++levels[exercise->incident->cause.level];
            topologies.insert(exercise->nodes.back().name);
            const auto& incident = *exercise->incident;
            QVERIFY(
                incident.cause.exercise.empty() || halab::test::guidedLabs().contains(incident.cause.exercise.c_str()));
            QVERIFY(!incident.answers.empty());
            QCOMPARE(incident.faults.size(), incident.cause.level == 3 ? 2 : 1);
            QCOMPARE(incident.recentChanges.size(), incident.cause.level == 3 ? 7 : 0);
            for (const std::string program : {"prometheus", "alertmanager"})
                for (const auto& [path, text] : exercise->node(program + "-1")->files)
                    QVERIFY(path.ends_with("heartbeat.yml") || text != exercise->node(program + "-2")->files.at(path));
        }
        QVERIFY(halab::test::onCallCauses().size() >= 41);
        QCOMPARE(levels.size(), 3);
        QVERIFY(topologies.size() > 2);
        QVERIFY(complaints["missing"] >= 10);
        QCOMPARE(complaints.size(), 4);
        QVERIFY(names.size() > 5);
    }

    static void complaintHappensUnseenAndRepairPasses_data() { halab::test::addCauseRows(false); }
    static void complaintHappensUnseenAndRepairPasses()
    {
        QFETCH(const quint64, number);
        const auto viewsOf = [](std::uint64_t other) {
            const auto session = it::open(other);
            it::pass(*session, 1s);
            return describeViews(*session);
        };
        // A cause must look like another one with the same nodes.
        static const std::map<std::string, QString> viewsByLastNode{{"heartbeat", viewsOf(1)},
            {"balancer", viewsOf(halab::test::incidentWith("balancer"))},
            {"gateway", viewsOf(halab::test::incidentWith("token-revoked"))},
            {"alertmanager-3", viewsOf(halab::test::incidentWith("third-alone"))}};
        const auto session = it::open(number);
        QCOMPARE(
            halab::test::findComplaint(*session).c_str(), halab::test::statedComplaint(session->exercise()).c_str());
        it::pass(*session, 1s + number * 137 % 6000 * 1ms);
        QCOMPARE(describeViews(*session), viewsByLastNode.at(session->exercise().nodes.back().name));
        QVERIFY2(lt::playSolved(*session, 1min), lt::describe(*session).constData());
        const auto guide = session->snapshot().guide;
        QVERIFY(guide.finishText.contains(session->exercise().incident->faults.back().proofCommand));
        QVERIFY(!guide.incident->report->labRepair.isEmpty());
    }

    static void eachCaseHasItsOwnStoryAndFiles()
    {
        const auto catalog =
            halab::lab::loadIncidentCatalog(halab::makeMachineHost()->host().disk(), halab::test::onCallFolder())
                .value();
        std::set<std::string> titles, apps, lastRules;
        for (const auto& [title, story, variants] : catalog.cases) {
            QVERIFY2(variants.size() >= 2 && std::ranges::count(story, '.') == 3, title.c_str());
            const auto exercise = halab::test::loadIncident(halab::test::incidentWith(variants.front().id));
            const auto& rules = exercise.node("prometheus-1")->files.at("/etc/prometheus/apps.yml");
            QCOMPARE(exercise.incident->story, story);
            titles.insert(title);
            apps.insert(exercise.values.at("shop"));
            lastRules.insert(rules.substr(rules.rfind("- alert:")));
        }
        for (const auto* distinct : {&titles, &apps, &lastRules})
            QCOMPARE(distinct->size(), 15);
    }

    static void eachFaultHasEvidenceThatIsHardToGuess_data() { halab::test::addCauseRows(true); }
    static void eachFaultHasEvidenceThatIsHardToGuess()
    {
        QFETCH(const quint64, number);
        const auto session = it::open(number);
        it::pass(*session, 20s);
        const auto& incident = *session->exercise().incident;
        const auto lines = session->snapshot().guide.incident.value().report->evidenceLines;
        for (const auto& fault : incident.faults) {
            auto alone = incident;
            alone.faults = {fault};
            const auto count =
                std::ranges::count_if(*lines, [&](const std::string& line) { return alone.isEvidence(line); });
            QVERIFY2(count > 0 && count * 20 < std::ssize(*lines), qPrintable(QString::number(count)));
        }
    }

    static void debriefShowsOnlyTheNetChange()
    {
        const std::map<std::string, std::string> lastingChanges{
            {"gossip-blocked", "restored the link from alertmanager"}, {"forgotten-silence", "expired a silence"},
            {"frozen-prometheus", "resumed prometheus"}, {"dead-alertmanager", "started alertmanager"}};
        for (const auto& [cause, change] : lastingChanges) {
            const auto session = it::open(halab::test::incidentWith(cause));
            it::repairLikeTheLab(*session);
            QVERIFY(lt::setLink(*session, "prometheus-1", "pager", {.cut = true}));
            it::inOrder({it::restoreAllLinks, it::restartEverything})(*session);
            it::pass(*session, 15s);
            QVERIFY2(it::repeatOutage(*session), cause.c_str());
            const auto commands = session->snapshot().guide.incident.value().report->ownRepair.commands;
            QVERIFY2(!commands.empty() &&
                    std::ranges::all_of(commands, [&](const auto& one) { return one.contains(change); }),
                halab::joined(commands).c_str());
        }
    }

    static void complaintListsEachPage()
    {
        const auto session = it::open(halab::test::incidentWith("peer-port-and-early-reminder"));
        it::pass(*session, 30s);
        const auto pageCount = std::ranges::count_if(
            session->runner().evidence().events().of(halab::kind::notificationReceived),
            [](const halab::Event& event) { return event.node == "pager" && event.fieldText("status") == "firing"; });
        QCOMPARE(session->snapshot().guide.incident.value().report->firstOutage.pageCount(), pageCount);
    }

    static void complaintHasTheTimesOfTheLogs()
    {
        const auto session = it::open(halab::test::incidentWith("two-routes"));
        const auto text = session->snapshot().guide.steps.front().text;
        const auto& events = session->runner().evidence().events();
        const auto isPager = [](const halab::Event& event) { return event.node == "pager"; };
        for (const auto* event : {&events.of(halab::kind::nodeStopped).back(),
                 &events.of(halab::kind::nodeStarted).back(), events.last(halab::kind::log, isPager)})
            QVERIFY2(
                text.contains(halab::formatClock(event->at - session->startedAt(), {.decimals = 1})), text.c_str());
    }

    static void debriefComparesBothRepairs()
    {
        const auto session = it::open(halab::test::incidentWith("for-too-long"));
        it::edit("prometheus", "apps.yml", "groups.0.rules.0.for", "2s")(*session);
        const auto pressed = session->world().now();
        QVERIFY(it::repeatOutage(*session));
        const auto report = *session->snapshot().guide.incident->report;
        const auto hunk = [](const char* added) {
            return std::vector<halab::lab::RepairHunk>{{.location = "apps.yml, line 6",
                .nodes = {"prometheus-1", "prometheus-2"},
                .removed = {"for: 4m"},
                .added = {added}}};
        };
        QCOMPARE(report.ownRepair.hunks, hunk("for: 2s"));
        QCOMPARE(report.labRepair.hunks, hunk("for: 4s"));
        QVERIFY(report.ownRepair.commands.empty());
        QVERIFY(report.latestTry->start - pressed < 3s);
        QCOMPARE(report.firstOutage.pageCount(), 0);
        QCOMPARE(report.latestTry->pageCount(), 1);
    }

    static void linkedExercisesTeachTheirCauses()
    {
        const std::map<std::string, std::string> subjects{{"alert-dropped", "alert_relabel_configs"},
            {"alerts-blocked", "every Alertmanager"}, {"alerts-to-gossip-port", "every Alertmanager"},
            {"balancer", "load balancer"}, {"cluster-label", "split"}, {"dead-alertmanager", "killed"},
            {"early-reminder", "repeat_interval"}, {"external-label-differs", "external"}, {"for-too-long", "pending"},
            {"forgotten-silence", "expire"}, {"frozen-prometheus", "watch each other"}, {"gossip-blocked", "gossip"},
            {"gossip-off", "gossip"}, {"group-keys-differ", "group key"}, {"inhibited-by-heartbeat", "inhibit"},
            {"inhibition-reversed", "inhibit"}, {"job-renamed", "absent("}, {"not-reloaded", "reload"},
            {"one-alertmanager", "every Alertmanager"}, {"pager-blocked", "fails"}, {"pager-port", "fails"},
            {"path-prefix", "every Alertmanager"}, {"peer-port", "--cluster.peer"}, {"reload-failed", "refused"},
            {"replica-label", "replica"}, {"second-rule", "matcher"}, {"slow-pager", "peer timeout"},
            {"target-dropped", "disagree"}, {"third-alone", "--cluster.peer"}, {"token-revoked", "fails"},
            {"two-routes", "routes"}, {"udp-blocked", "UDP"}, {"wrong-scheme", "expire"}};
        QStringList unrelated;
        for (const auto& cause : halab::test::onCallCauses()) {
            if (cause.exercise.empty())
                continue;
            const auto text = halab::makeMachineHost()->host().disk().read(
                lt::sourceFolder() + "/labs/" + cause.exercise + "/lab.yaml");
            if (!subjects.contains(cause.id) || !text.value().contains(subjects.at(cause.id)))
                unrelated << cause.id.c_str();
        }
        QCOMPARE(unrelated.join(u' '), "");
    }

    static void hintsNameTheStageAndThenAMethod()
    {
        const auto session = it::open(halab::test::incidentWith("route-shadowed"));
        std::size_t index = 0;
        for (const char* start : {"Look at the routing", "Take the labels"}) {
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

        halab::lab::SessionOptions retake{.seed = number, .headless = true, .records = true};
        retake.resume.earlierAttempts = {.hintCount = 1, .hasSeenCause = true};
        const auto session = it::open(retake);
        QVERIFY(session->perform(
            {.fault = "heal", .node = "alertmanager-1", .otherNode = "alertmanager-2"}, halab::lab::Actor::Student));
        QVERIFY(it::repeatOutage(*session));
        const auto recording = halab::lab::readRecording(session->recording({}).value()).value();
        const auto regrader = halab::lab::Regrader::create(recording).value();
        regrader->finish();
        QCOMPARE(regrader->guide().score, 45);
        QCOMPARE(regrader->guide().finishText, session->snapshot().guide.finishText);
        QVERIFY(halab::lab::LabBundle::read(halab::makeMachineHost()->host().disk(), halab::test::onCallFolder()));
    }

    static void numbersOfRelease15KeepTheirIncidents()
    {
        const std::map<std::uint64_t, std::string> released{{21307, "gossip-blocked"}, {24680, "path-prefix"},
            {33851, "dead-alertmanager"}, {39157, "gossip-off"}, {47112, "two-routes"}, {58264, "forgotten-silence"},
            {60419, "rule-needs-app"}, {72990, "for-too-long"}, {90311, "rule-fails"}};
        for (const auto& [number, cause] : released)
            QCOMPARE(halab::test::loadIncident(number).incident->cause.id, cause);
        std::set<std::string> causes;
        for (std::uint64_t number = 99'999; number > 100; number -= 97)
            causes.insert(halab::lab::selectCause(halab::test::onCallCauses(), number).id);
        QCOMPARE(causes.size(), 33);
    }

    static void acceptsOrReportsAnyName()
    {
        for (const char* name : {"steps", "incidents", "topology", "nodes", "kind", "target", "play", "checks",
                 "outage", "stop", "files", "complaint", "edits", "at", "where", "diagnose"}) {
            const auto exercise =
                loadWithCause(lt::with(lt::with(manualsCause(), "{{shop}}", "it"), "case: sale\n", ""), name);
            QVERIFY2(exercise || exercise.error().line > 0, name);
        }
    }

    static void newCauseTakesOnlyItsShareOfTheNumbers()
    {
        auto causes = halab::test::onCallCauses();
        causes.push_back({.id = "mine"});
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
            {"stage: routing", "stage: [1]", "must be one of: servers,"},
            {"stage: routing", "stage: routing\nvariant: none", "must be one of: balancer,"},
            {"stage: routing", "stage: routing\nfaults: [mine, pager-port]", "must name 2 to 3 other causes"},
            {"case: sale", "case: none", "must be one of: sale,"},
            {"evidence: [", "evidence: ['(', ", "missing closing"},
            {"where: route", "where: moon", "must be among: rule,"},
            {"where: route", "why: route", "has no question “why”"},
            {"level: 1", "level: 4", "level"},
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
            QVERIFY2(error.file.ends_with("mine.yaml") && error.line > 0 && error.message.contains(message),
                error.toString().c_str());
        }
    }
};

HALAB_TEST(OnCallTest, "on_call")
#include "on_call_test.moc"
