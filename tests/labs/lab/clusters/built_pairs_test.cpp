// Tests the exercise "Build a highly available pair". Four differently written correct solutions must pass the linter
// and the trial without losing points. The linter must report the mistakes in incorrect configurations.

#include "lab/support.h"
#include "lint/lab_linter.h"
#include "support/registry.h"

#include <algorithm>
#include <map>

using namespace std::chrono_literals;
using halab::lab::Actor;
using halab::lab::ExerciseVerdict;
using halab::lab::Session;
namespace lt = halab::test::lab;

namespace {

const char* const prometheusConfigPath = "/etc/prometheus/prometheus.yml";
const char* const prometheusRulesPath = "/etc/prometheus/rules.yml";

/// Returns the text of the file `name` in the build-a-pair lab, with its intervals shortened to those of the
/// "classroom" timing preset.
std::string readPairLabFile(const std::string& name)
{
    QFile file(QString::fromStdString(lt::sourceFolder() + "/labs/build-a-pair/" + name));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    auto text = QString::fromUtf8(file.readAll());
    return text.replace(QStringLiteral("15s"), QStringLiteral("1s"))
        .replace(QStringLiteral("for: 30s"), QStringLiteral("for: 2s"))
        .toStdString();
}

/// The settings that a student writes to set up two Prometheus servers and two Alertmanagers.
struct PairSolution {
    std::map<std::string, std::string> peers; ///< comma-separated --cluster.peer values, by Alertmanager
    std::string firstConfig, secondConfig, rules; ///< prometheus.yml of each server, and their shared rule file
};

PairSolution referenceSolution()
{
    return {.peers = {{"alertmanager-1", "alertmanager-2:9094"}, {"alertmanager-2", "alertmanager-1:9094"}},
        .firstConfig = readPairLabFile("built-a.yml"),
        .secondConfig = readPairLabFile("built-b.yml"),
        .rules = readPairLabFile("built-rules.yml")};
}

/// Returns a solution without external labels on the Prometheus servers. Each Alertmanager lists itself and the other
/// Alertmanager as peers.
PairSolution solutionWithoutExternalLabels()
{
    auto out = referenceSolution();
    for (auto& [member, peers] : out.peers)
        peers = "alertmanager-1:9094,alertmanager-2:9094";
    for (auto* text : {&out.firstConfig, &out.secondConfig}) {
        const auto begin = text->find("  external_labels:");
        text->erase(begin, text->find("alerting:") - begin);
        const auto relabel = text->find("  alert_relabel_configs:");
        text->erase(relabel, text->find("  alertmanagers:") - relabel);
    }
    return out;
}

/// Returns a correct solution that differs from the reference in three ways. It overwrites the replica label instead of
/// dropping it. Each Alertmanager has its own `alertmanagers` entry. The meta-monitoring job and rule are written
/// differently.
PairSolution alternativeSolution()
{
    auto out = referenceSolution();
    for (auto* text : {&out.firstConfig, &out.secondConfig}) {
        *text = lt::with(
            *text, "  - regex: machine\n    action: labeldrop\n", "  - target_label: machine\n    replacement: pair\n");
        *text = lt::with(*text, "      - alertmanager-1:9093\n      - alertmanager-2:9093\n",
            "      - alertmanager-2:9093\n  - static_configs:\n    - targets: [\"alertmanager-1:9093\"]\n");
        *text = lt::with(*text, "job_name: ha", "job_name: everybody-else");
    }
    out.rules = lt::with(out.rules, "up{job=\"ha\"} == 0\n    for: 5m", "up{job!=\"app\"} < 1\n    for: 10m");
    return out;
}

/// Returns a solution in which both servers take their replica label from ${HOSTNAME}.
PairSolution solutionWithHostnameLabel()
{
    auto out = referenceSolution();
    out.firstConfig = lt::with(out.firstConfig, "machine: a", "machine: ${HOSTNAME}");
    out.secondConfig = lt::with(out.secondConfig, "machine: b", "machine: ${HOSTNAME}");
    return out;
}

} // namespace

class BuiltPairsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Session> m_session;

    /// Opens the exercise and advances to the step in which the student builds the pair.
    void openAtBuildStep()
    {
        m_session.reset();
        auto opened = Session::open({.labFolder = lt::sourceFolder() + "/labs/build-a-pair",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true,
            .solveCounts = true});
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        m_session = std::move(*opened);
        QVERIFY2(solveUntilStep("build"), lt::describe(*m_session).constData());
    }
    const std::string& currentStepId() const
    {
        static const std::string none;
        const auto* current = m_session->runner().step();
        return current ? current->id : none;
    }
    /// Solves all steps before the step `id`. Returns false on timeout.
    bool solveUntilStep(const std::string& id)
    {
        int solved = -1;
        return m_session->world().runUntil(
            [&] {
                const int current = m_session->runner().currentStep();
                if (m_session->runner().isReady() && current > solved && currentStepId() != id &&
                    !m_session->isSolving()) {
                    solved = current;
                    (void)m_session->solveStep();
                }
                return currentStepId() == id && !m_session->isSolving();
            },
            10min);
    }
    void writeConfig(const std::string& node, const std::string& file, const std::string& text)
    {
        QVERIFY(m_session->perform(
            {.fault = "config.set", .node = node, .otherNode = {}, .file = file, .text = text}, Actor::Student));
    }
    void performAndWait(const char* fault, const std::string& node)
    {
        QVERIFY(m_session->perform({.fault = fault, .node = node, .otherNode = {}}, Actor::Student));
        m_session->world().runUntil([] { return false; }, 3s);
    }
    void applySolution(const PairSolution& solution)
    {
        for (const auto& [member, peers] : solution.peers) {
            std::vector<std::string> list;
            for (const auto& peer : QString::fromStdString(peers).split(u','))
                list.push_back(peer.toStdString());
            QVERIFY(m_session->perform(
                {.fault = "args.set", .node = member, .otherNode = {}, .flags = {{"cluster.peer", list}}},
                Actor::Student));
            performAndWait("restart", member);
        }
        for (const std::string server : {"prometheus-1", "prometheus-2"}) {
            writeConfig(
                server, prometheusConfigPath, server == "prometheus-1" ? solution.firstConfig : solution.secondConfig);
            writeConfig(server, prometheusRulesPath, solution.rules);
            performAndWait("reload", server);
        }
        m_session->world().runUntil([this] { return currentStepId() != "build"; }, 1min);
    }
    std::vector<halab::lab::LintFinding> findings() const
    {
        for (const auto& stepView : m_session->runner().view().steps)
            if (stepView.id == "build")
                return stepView.checks.front().findings;
        return {};
    }
    bool hasFinding(const std::string& rule) const
    {
        const auto allFindings = findings();
        return std::ranges::contains(allFindings, rule, &halab::lab::LintFinding::rule);
    }

private Q_SLOTS:
    void acceptsEveryCorrectSolution_data()
    {
        QTest::addColumn<int>("solutionIndex");
        QTest::newRow("the lab's own") << 0;
        QTest::newRow("no label at all, and a list of all members") << 1;
        QTest::newRow("the same in other words") << 2;
        QTest::newRow("labels that the servers fill in") << 3;
    }
    void acceptsEveryCorrectSolution()
    {
        QFETCH(int, solutionIndex);
        openAtBuildStep();
        applySolution(solutionIndex == 0 ? referenceSolution()
                : solutionIndex == 1     ? solutionWithoutExternalLabels()
                : solutionIndex == 2     ? alternativeSolution()
                                         : solutionWithHostnameLabel());
        QVERIFY2(currentStepId() == "trial", lt::describe(*m_session).constData());
        QVERIFY(m_session->play());
        m_session->world().runUntil([this] { return currentStepId() != "trial"; }, 10min);
        QVERIFY2(currentStepId() == "single", lt::describe(*m_session).constData());
        const auto guide = m_session->runner().view();
        for (const auto& round : guide.steps[3].rounds)
            QVERIFY2(
                round.verdict == ExerciseVerdict::Pass && (round.notificationCount == 1 || round.name == "network"),
                round.title.c_str());
        QCOMPARE(m_session->runner().score(), 90);
    }

    /// A group that still fires reports the end of the app's alert. The step `build` accepts that, so the trial must,
    /// too.
    void trialAcceptsAlertsThatShareAGroup()
    {
        openAtBuildStep();
        auto solution = referenceSolution();
        solution.rules = lt::with(readPairLabFile("rules.yml"), "up{job=\"app\"}", "up");
        applySolution(solution);
        QVERIFY(m_session->play());
        m_session->world().runUntil([] { return false; }, 4min);
        const auto round = m_session->runner().view().steps[3].rounds.front();
        QVERIFY2(
            round.notificationCount == 1 && round.verdict == halab::lab::ExerciseVerdict::Pass, round.text.c_str());
    }

    /// A lint finding points to the location of the mistake, and disappears when the mistake is fixed.
    void lintFindingsFollowEdits()
    {
        openAtBuildStep();
        const auto allFindings = findings();
        const auto label = std::ranges::find(allFindings, "replica-label-in-alerts", &halab::lab::LintFinding::rule);
        QVERIFY(label != allFindings.end());
        QCOMPARE(label->file, std::string(prometheusConfigPath));
        QCOMPARE(label->line, 5);
        const auto peers = std::ranges::find(allFindings, "cluster-not-connected", &halab::lab::LintFinding::rule);
        QVERIFY(peers != allFindings.end());
        QVERIFY2(peers->node.starts_with("alertmanager-") && peers->file.empty(), "it stands among the flags");
        QVERIFY2(!hasFinding("no-dead-mans-switch"), "the lab does not ask for it");
        writeConfig("prometheus-1", prometheusConfigPath, referenceSolution().firstConfig);
        const auto remaining = findings();
        const auto other = std::ranges::find(remaining, "replica-label-in-alerts", &halab::lab::LintFinding::rule);
        QVERIFY(other != remaining.end());
        QCOMPARE(other->node, std::string("prometheus-2")); // it still sends the label
        writeConfig("prometheus-2", prometheusConfigPath, referenceSolution().secondConfig);
        QVERIFY(!hasFinding("replica-label-in-alerts"));
        QVERIFY(hasFinding("cluster-not-connected"));
    }

    /// Checks that correct files and flags do not pass the step while no server has been reloaded or restarted.
    void unloadedConfigurationDoesNotPass()
    {
        openAtBuildStep();
        for (const auto& [member, peers] : referenceSolution().peers)
            QVERIFY(m_session->perform(
                {.fault = "args.set", .node = member, .otherNode = {}, .flags = {{"cluster.peer", {peers}}}},
                Actor::Student));
        for (const std::string server : {"prometheus-1", "prometheus-2"}) {
            writeConfig(server, prometheusConfigPath,
                server == "prometheus-1" ? referenceSolution().firstConfig : referenceSolution().secondConfig);
            writeConfig(server, prometheusRulesPath, referenceSolution().rules);
        }
        m_session->world().runUntil([] { return false; }, 10s);
        const auto* judge = m_session->runner().judge("c3");
        QVERIFY(judge->verdict() != ExerciseVerdict::Pass);
        QVERIFY2(judge->text().contains("not all changes are in use"), judge->text().c_str());
    }

    /// Verifies that the exercise step "trial" can be repeated after failing. Once the lint step has passed, removes
    /// alertmanager-2 from both Prometheus configurations, so that the first attempt fails. With the configurations
    /// restored, a second attempt must pass.
    void failedTrialCanBeRepeated()
    {
        openAtBuildStep();
        applySolution(referenceSolution());
        QCOMPARE(currentStepId(), std::string("trial"));
        for (const std::string server : {"prometheus-1", "prometheus-2"}) {
            writeConfig(server, prometheusConfigPath,
                lt::with(referenceSolution().firstConfig, "      - alertmanager-2:9093\n\n", "\n"));
            performAndWait("reload", server);
        }
        QVERIFY(m_session->play());
        m_session->world().runUntil([] { return false; }, 5min);
        const auto rounds = m_session->runner().view().steps[3].rounds;
        QCOMPARE(rounds[0].verdict, ExerciseVerdict::Fail);
        QCOMPARE(rounds[0].notificationCount, 0);
        QVERIFY2(rounds[0].text.contains("after the linter had found nothing"), rounds[0].text.c_str());
        QCOMPARE(rounds[1].verdict, ExerciseVerdict::Pass);
        QCOMPARE(currentStepId(), std::string("trial"));
        applySolution(referenceSolution());
        QVERIFY(m_session->play());
        m_session->world().runUntil([this] { return currentStepId() != "trial"; }, 10min);
        QCOMPARE(currentStepId(), std::string("single"));
    }
};

HALAB_TEST(BuiltPairsTest, "built_pairs")
#include "built_pairs_test.moc"
