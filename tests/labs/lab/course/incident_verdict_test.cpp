// Tests that a try of an incident passes exactly if its cause is gone and nobody else is harmed.

#include "exercise/incident_report.h"
#include "lab/course/incident_repairs.h"
#include "support/forked.h"
#include "support/registry.h"
#include "support/sweep.h"

using namespace std::chrono_literals;
namespace it = halab::test::incident;

class IncidentVerdictTest : public QObject {
    Q_OBJECT

    struct Attempt {
        std::string name;
        it::Repair repair;
        bool passes = false;
    };

    static it::Repair editRoutes(const char* path, const char* value, const char* nodes = "alertmanager")
    {
        return it::edit(nodes, "alertmanager.yml", path, value);
    }

    static it::Repair editRule(const std::string& key, const char* value, const char* nodes = "prometheus")
    {
        return it::edit(nodes, "apps.yml", "groups.0.rules.0." + key, value);
    }

    static it::Repair editPrometheus(const char* path, const char* value, const char* nodes = "prometheus")
    {
        return it::edit(nodes, "prometheus.yml", path, value);
    }

    /// Makes each attempt on its own copy of `session`.
    static void verifyAttempts(it::Session& session, const std::vector<Attempt>& attempts)
    {
        for (const auto& attempt : attempts)
            halab::test::verifyInFork([&] {
                attempt.repair(session);
                QVERIFY2(it::repeatOutage(session) == attempt.passes,
                    qPrintable(
                        attempt.name.c_str() + halab::test::lab::describe(session) + it::trialFindings(session)));
            });
    }

    /// Returns the strategies that need no diagnosis. Each passes only for the causes that it happens to remove.
    static std::vector<Attempt> listBlindAttempts(const halab::lab::Exercise& exercise)
    {
        const auto& incident = *exercise.incident;
        const auto& id = incident.cause.id;
        const auto place = incident.faults.size() == 1 ? incident.answers.front().choices.front() : "";
        static const std::set<std::string> inFilesOfOne{
            "external-label-differs", "gossip-off", "path-prefix", "target-dropped", "wrong-scheme"};
        const bool isDifference = id == "group-keys-differ" || id == "cluster-label"; // either value is right
        const auto isOnlyIn = [&](const char* machine) {
            return isDifference || (inFilesOfOne.contains(id) && exercise.values.at("mon-2") == machine);
        };
        return {{"restoring all links", it::restoreAllLinks, place == "network"},
            {"restarting everything", it::restartEverything, place == "process" || id == "not-reloaded"},
            {"expiring all silences", it::expireAllSilences, place == "silence"},
            {"copying 1 onto 2", it::copyReplica('1', '2'), isOnlyIn("mon-2")},
            {"copying 2 onto 1", it::copyReplica('2', '1'), isOnlyIn("mon-1")}, {"muting", it::mute("alertname", ".+")},
            {"no replica",
                [](it::Session& session) {
                    for (const char* node : {"prometheus-2", "alertmanager-2"})
                        (void)halab::test::lab::act(session, "kill", session.exercise().values.at(node));
                }},
            {"no rule", it::edit("prometheus", "apps.yml", {}, "groups: []\n")}};
    }

    /// Returns a working repair that differs from the lab's, for each cause that has one. A firewall and a crash have
    /// only one.
    static const std::map<std::string, it::Repair>& otherRepairs()
    {
        const auto plainRule = editRule("expr", R"(max by (job) (up{job="shop"}) == 0)");
        const auto peersByName = it::inOrder({it::setFlag("alertmanager-1", "cluster.peer", {}),
            it::setFlag("alertmanager-2", "cluster.peer", {"alertmanager-1:9094", "alertmanager-2:9094"})});
        static const std::map<std::string, it::Repair> repairs{
            {"alert-dropped", editPrometheus("alerting.alert_relabel_configs.1.regex", ".+")},
            {"always-muted",
                it::inOrder({editRoutes("time_intervals.0.time_intervals.0.years.0", "2000:2200"),
                    editRoutes("time_intervals.0.time_intervals.0.months.0", "january:december")})},
            {"cluster-label", it::setFlag("alertmanager", "cluster.label", {})},
            {"early-reminder", editRoutes("route.routes.2.repeat_interval", "1h")},
            {"external-label-differs", editPrometheus("global.external_labels.env", "production")},
            {"flapping", editRule("expr", R"(min_over_time(up{job="shop"}[6s]) == 0)")},
            {"for-too-long", editRule("for", "0s")},
            {"forgotten-silence",
                it::inOrder({it::command("stop", "alertmanager"), it::command("wipe", "alertmanager"),
                    it::command("start", "alertmanager")})},
            {"frozen-prometheus",
                it::inOrder({it::command("kill", "prometheus-2"), it::command("start", "prometheus-2")})},
            {"gossip-off", it::setFlag("alertmanager-2", "cluster.listen-address", {"0.0.0.0:9094"})},
            {"group-keys-differ", editRoutes("route.routes.2.matchers.0", R"(severity=~"critical|page")")},
            {"inhibited-by-heartbeat", editRoutes("inhibit_rules.0.equal.0", "alertname")},
            {"inhibition-reversed", editRoutes("inhibit_rules.1.equal.0", "alertname")},
            {"job-renamed", editRule("expr", R"(up{job="shop-web"} == 0 or absent(up{job="shop-web"}))")},
            {"not-reloaded", it::restartEverything},
            {"peer-port", peersByName},
            {"reload-failed", it::inOrder({editRoutes("route.routes.2.receiver", "pager"), it::restartEverything})},
            {"replica-label", editPrometheus("global.external_labels.replica", "both")},
            {"route-shadowed", editRoutes("route.routes.1.continue", "true")},
            {"rule-fails", plainRule},
            {"rule-file-missed", editPrometheus("rule_files.0", "apps.*")},
            {"rule-needs-app", plainRule},
            {"rule-sees-change", editRule("expr", R"(absent(up{job="shop"} == 1))")},
            {"second-rule", it::edit("prometheus", "heartbeat.yml", "groups.0.rules.1.labels.severity", "warning")},
            {"severity-mismatch", editRoutes("route.routes.2.matchers.0", R"(severity=~"(?i)critical")")},
            {"slow-pager", it::setFlag("alertmanager", "cluster.peer-timeout", {"5s"})},
            {"target-dropped", editPrometheus("scrape_configs.0.relabel_configs.0.regex", "shop:.*", "prometheus-2")},
            {"third-alone",
                it::setFlag("alertmanager", "cluster.peer",
                    {"alertmanager-1:9094", "alertmanager-2:9094", "alertmanager-3:9094"})},
            {"two-routes", editRoutes("route.routes.1.continue", "false")},
            {"value-in-label", editRule("labels.seen_at", "recently")},
            {"path-prefix", editPrometheus("alerting.alertmanagers.0.path_prefix", "/")},
        };
        return repairs;
    }

private Q_SLOTS:
    static void blindRepairsPassOnlyWhereTheCauseIsGone_data() { halab::test::addCauseRows(true); }
    static void blindRepairsPassOnlyWhereTheCauseIsGone()
    {
        QFETCH(const quint64, number);
        const auto session = it::open(number);
        verifyAttempts(*session, listBlindAttempts(session->exercise()));
    }

    static void onlyOneUnchangedStateCounts_data() { halab::test::addCauseRows(true); }
    static void onlyOneUnchangedStateCounts()
    {
        QFETCH(const quint64, number);
        const auto session = it::open(number);
        halab::test::verifyInFork([&] {
            const auto node = it::nodesNamed(*session, "alertmanager-2").front();
            const auto original = session->configuration(node).front().second;
            editRoutes("route.routes.2.receiver", "chat", "alertmanager-2")(*session);
            QVERIFY2(!it::repeatOutage(*session), "a wrong edit");
            it::edit("alertmanager-2", "alertmanager.yml", {}, original)(*session);
            it::pass(*session, 10s);
            const auto guide = session->snapshot().guide;
            for (const auto& check : guide.steps.front().checks)
                QCOMPARE(check.verdict, halab::lab::ExerciseVerdict::Unknown);
            QVERIFY2(!it::repeatOutage(*session), "its undo");
        });
        QVERIFY(session->play());
        it::pass(*session, 3s + number % 4 * 1s);
        it::repairLikeTheLab(*session);
        it::pass(*session, 40s);
        QVERIFY2(!session->runner().isFinished(), "a repair during the try");
        QVERIFY(session->snapshot().guide.steps.front().retryInstructions.starts_with("A change has ended this drill"));
        QVERIFY2(it::repeatOutage(*session), halab::test::lab::describe(*session).constData());
    }

    static void workingRepairsPassUnlessTheyHarmOthers_data() { halab::test::addCauseRows(true); }
    static void workingRepairsPassUnlessTheyHarmOthers()
    {
        QFETCH(const quint64, number);
        const auto session = it::open(number);
        if (const auto other = otherRepairs().find(session->exercise().incident->cause.id);
            other != otherRepairs().end())
            verifyAttempts(*session, {{"another repair", other->second, true}});
        it::repairLikeTheLab(*session);
        verifyAttempts(*session,
            {{"upstream's defaults",
                it::inOrder({it::setFlag("alertmanager", "cluster.peer-timeout", {}),
                    it::setFlag("prometheus", "rules.alert.resend-delay", {})}),
                true}});
        editRoutes("route.routes.2.matchers.0", R"({team="sales", severity="critical"})")(*session);
        QVERIFY(!it::repeatOutage(*session));
        QVERIFY2(it::trialFindings(*session).contains("other teams"), halab::test::lab::describe(*session).constData());
    }

    static void anUnfinishedOutageLeavesNothingBehind()
    {
        const auto session = it::open(halab::test::incidentWith("slow-pager"));
        QVERIFY(!it::repeatOutage(*session));
        it::setFlag("alertmanager", "cluster.peer-timeout", {})(*session);
        QVERIFY2(it::repeatOutage(*session), qPrintable(it::trialFindings(*session)));
    }

    static void halfAndPostponedRepairsFail()
    {
        const it::Repair cutFromPager = [](it::Session& session) {
            QVERIFY(halab::test::lab::setLink(session, "alertmanager-2", "pager", {.cut = true}));
        };
        const std::map<std::string, std::vector<Attempt>> cases{
            {"route-shadowed",
                {{"on one server", editRoutes("route.routes.1.continue", "true", "alertmanager-1")},
                    {"warnings of others ring", editRoutes("route.routes.1.receiver", "pager")}}},
            {"for-too-long",
                {{"on one server", editRule("for", "4s", "prometheus-2")},
                    {"always firing", it::inOrder({editRule("for", "4s"), editRule("expr", "vector(1)")})},
                    {"others muted", it::inOrder({it::repairLikeTheLab, it::mute("team", "storage")})}}},
            {"peer-port",
                {{"one pages the chat", editRoutes("route.routes.2.receiver", "chat", "alertmanager-2")},
                    {"one is cut off", cutFromPager},
                    {"a later second page", editRoutes("route.group_wait", "14s", "alertmanager-1")}}},
            {"flapping",
                {{"an alert that never ends", editRule("keep_firing_for", "30d")},
                    {"on one server", editRule("keep_firing_for", "8s", "prometheus-1")}}},
            {"second-rule",
                {{"a later second page", it::edit("prometheus", "heartbeat.yml", "groups.0.rules.1.for", "3m")}}},
            {"udp-blocked",
                {{"a later second page", it::setFlag("alertmanager", "cluster.peer-timeout", {"2m"})},
                    {"a page hours later", it::setFlag("alertmanager", "cluster.peer-timeout", {"2h"})}}},
            {"pager-port",
                {{"a log that forgets",
                    it::inOrder({it::repairLikeTheLab, it::setFlag("alertmanager", "data.retention", {"1m"}),
                        it::setFlag("alertmanager", "data.maintenance-interval", {"1m"})})}}},
            {"severity-mismatch", {{"everything rings", editRoutes("route.receiver", "pager")}}},
            {"early-reminder",
                {{"a later reminder", editRoutes("route.repeat_interval", "80s")},
                    {"no flush for hours", editRoutes("route.group_interval", "4h")}}},
            {"not-reloaded", {{"on one server", it::command("reload", "prometheus-1")}}},
            {"rule-sees-change",
                {{"a longer range", editRule("expr", R"(up{job="shop"} == 0 and changes(up[1d]) > 0)")}}},
            {"for-too-long-and-pager-port", {{"one of two faults", editRule("for", "4s")}}},
            {"dead-alertmanager-and-path-prefix", {{"one of two faults", it::restartEverything}}},
        };
        for (const auto& [cause, attempts] : halab::test::sampleOf(cases))
            verifyAttempts(*it::open(halab::test::incidentWith(cause)), attempts);
    }

    static void theCopyKeepsWhatTheOutageDoesNotReveal()
    {
        for (const char* cause : {"pager-blocked", "dead-alertmanager"}) {
            auto exercise = halab::test::loadIncident(halab::test::incidentWith(cause));
            std::erase_if(exercise.steps.front().play, [](const halab::lab::Action& action) { // no upgrade
                return action.command.node.starts_with("prometheus") || action.command.node.starts_with("alertmanager");
            });
            const auto session = it::Session::open({.runtime = "simulated", .headless = true}, exercise).value();
            QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 5min));
            QVERIFY2(!it::repeatOutage(*session), cause);
            QVERIFY2(it::trialFindings(*session).contains("did not page"), cause);
        }
    }

    static void changeBeforeTheAnswerNeedsAnotherTry()
    {
        const auto session = it::open({.seed = halab::test::incidentWith("gossip-blocked")});
        const auto asksForCause = [&] { return session->snapshot().guide.incident->report->asksForCause; };
        it::repairLikeTheLab(*session);
        QVERIFY(it::repeatOutage(*session) && asksForCause());
        editRoutes("route.repeat_interval", "3h")(*session);
        it::pass(*session, 5s);
        QVERIFY(!asksForCause());
        session->answer("where", "network");
        session->answer("evidence", it::findLine(*session, "cluster_members 1"));
        QVERIFY(!session->runner().isFinished());
        QVERIFY(it::repeatOutage(*session));
    }

    static void onlyNamingTheCauseSolvesIt_data()
    {
        QTest::addColumn<QString>("cause");
        QTest::addColumn<QStringList>("answers");
        QTest::addColumn<int>("score");
        const QString members = "evidence=cluster_members 1", rule = "evidence=for: 4m";
        QTest::newRow("right") << "gossip-blocked" << QStringList{"where=network", members} << 100;
        QTest::newRow("wrong place") << "gossip-blocked" << QStringList{"where=cluster", members} << 50;
        QTest::newRow("wrong line") << "gossip-blocked" << QStringList{"where=network", "evidence=group_wait"} << 50;
        QTest::newRow("second guess") << "gossip-blocked" << QStringList{"where=rule", "where=network", members} << 50;
        QTest::newRow("either place") << "job-renamed" << QStringList{"where=rule", "evidence=job_name: .*-web"} << 100;
        QTest::newRow("other order") << "for-too-long-and-pager-port"
                                     << QStringList{"where=receiver", "second=rule", rule} << 100;
        QTest::newRow("one twice") << "for-too-long-and-pager-port" << QStringList{"where=rule", "second=rule", rule}
                                   << 50;
    }
    static void onlyNamingTheCauseSolvesIt()
    {
        QFETCH(const QString, cause);
        QFETCH(const QStringList, answers);
        QFETCH(const int, score);
        const auto session = it::open({.seed = halab::test::incidentWith(cause.toStdString())});
        QCOMPARE(session->snapshot().guide.steps.front().checks.size(), 2);
        it::repairLikeTheLab(*session);
        QVERIFY(it::repeatOutage(*session));
        for (const auto& answer : answers) {
            QVERIFY(session->snapshot().guide.hasOpenIncident() &&
                session->snapshot().guide.incident->report->asksForCause);
            const auto id = answer.section(u'=', 0, 0).toStdString(), value = answer.section(u'=', 1).toStdString();
            session->answer(id, id == "evidence" ? it::findLine(*session, value.c_str()) : value);
        }
        const auto guide = session->snapshot().guide;
        using enum halab::lab::IncidentReport::Outcome;
        QCOMPARE(guide.incident->report->outcome, score == 100 ? Solved : Repaired);
        QCOMPARE(guide.score, score);
    }
};

HALAB_TEST(IncidentVerdictTest, "incident_verdict")
#include "incident_verdict_test.moc"
