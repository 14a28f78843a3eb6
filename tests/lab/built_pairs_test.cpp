// Tests the exercise "Build a highly available pair". Every correct solution passes the linter and the trial with full
// points, however it is written, and the linter reports the mistakes in the others.

#include "check/lab_linter.h"
#include "support.h"
#include "support/registry.h"

#include <algorithm>
#include <map>

using namespace std::chrono_literals;
using halab::lab::Actor;
using halab::lab::Session;
using halab::lab::Verdict;
namespace lt = halab::test::lab;

namespace {

const char* const configuration = "/etc/prometheus/prometheus.yml";
const char* const rules = "/etc/prometheus/rules.yml";

/// Returns a file of the exercise, with its intervals shortened to the classroom timing.
std::string fileOfLab(const std::string& name)
{
    QFile file(QString::fromStdString(lt::sourceFolder() + "/labs/build-a-pair/" + name));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    auto text = QString::fromUtf8(file.readAll());
    return text.replace(QStringLiteral("15s"), QStringLiteral("1s"))
        .replace(QStringLiteral("for: 30s"), QStringLiteral("for: 2s"))
        .toStdString();
}

/// The configuration that a student writes for the pair.
struct Answer {
    std::map<std::string, std::string> peers; ///< comma-separated --cluster.peer values, by Alertmanager
    std::string a, b, rules; ///< prometheus.yml of each server, and their shared rule file
};

Answer ours()
{
    return {.peers = {{"alertmanager-1", "alertmanager-2:9094"}, {"alertmanager-2", "alertmanager-1:9094"}},
        .a = fileOfLab("built-a.yml"),
        .b = fileOfLab("built-b.yml"),
        .rules = fileOfLab("built-rules.yml")};
}

/// Returns a solution in which each Alertmanager lists both as peers, and the Prometheus servers have no external
/// labels.
Answer withoutLabels()
{
    auto out = ours();
    for (auto& [member, peers] : out.peers)
        peers = "alertmanager-1:9094,alertmanager-2:9094";
    for (auto* text : {&out.a, &out.b}) {
        const auto begin = text->find("  external_labels:");
        text->erase(begin, text->find("alerting:") - begin);
        const auto relabel = text->find("  alert_relabel_configs:");
        text->erase(relabel, text->find("  alertmanagers:") - relabel);
    }
    return out;
}

/// Returns a solution that overwrites the replica label instead of dropping it, has a separate entry for each
/// Alertmanager, and words the meta-monitoring job and rule differently.
Answer inOtherWords()
{
    auto out = ours();
    for (auto* text : {&out.a, &out.b}) {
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
Answer withNamesOfMachines()
{
    auto out = ours();
    out.a = lt::with(out.a, "machine: a", "machine: ${HOSTNAME}");
    out.b = lt::with(out.b, "machine: b", "machine: ${HOSTNAME}");
    return out;
}

} // namespace

class BuiltPairsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Session> m_session;

    /// Opens the exercise and advances to the step in which the student builds the pair.
    void open()
    {
        m_session.reset();
        auto opened = Session::open({.labFolder = lt::sourceFolder() + "/labs/build-a-pair",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true,
            .solveCounts = true});
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        m_session = std::move(*opened);
        QVERIFY2(comesTo("build"), lt::describe(*m_session).constData());
    }
    const std::string& step() const
    {
        static const std::string none;
        const auto* now = m_session->runner().step();
        return now ? now->id : none;
    }
    /// Solves all steps before the step `id`. Returns false on timeout.
    bool comesTo(const std::string& id)
    {
        int solved = -1;
        return m_session->world().runUntil(
            [&] {
                const int now = m_session->runner().currentStep();
                if (m_session->runner().isReady() && now > solved && step() != id && !m_session->isSolving()) {
                    solved = now;
                    (void)m_session->solveStep();
                }
                return step() == id && !m_session->isSolving();
            },
            10min);
    }
    void write(const std::string& node, const std::string& file, const std::string& text)
    {
        QVERIFY(m_session->perform(
            {.fault = "config.set", .node = node, .other = {}, .file = file, .text = text}, Actor::Student));
    }
    void act(const char* fault, const std::string& node)
    {
        QVERIFY(m_session->perform({.fault = fault, .node = node, .other = {}}, Actor::Student));
        m_session->world().runUntil([] { return false; }, 3s);
    }
    void build(const Answer& answer)
    {
        for (const auto& [member, peers] : answer.peers) {
            std::vector<std::string> list;
            for (const auto& peer : QString::fromStdString(peers).split(u','))
                list.push_back(peer.toStdString());
            QVERIFY(m_session->perform(
                {.fault = "args.set", .node = member, .other = {}, .flags = {{"cluster.peer", list}}}, Actor::Student));
            act("restart", member);
        }
        for (const std::string server : {"prometheus-1", "prometheus-2"}) {
            write(server, configuration, server == "prometheus-1" ? answer.a : answer.b);
            write(server, rules, answer.rules);
            act("reload", server);
        }
        m_session->world().runUntil([this] { return step() != "build"; }, 1min);
    }
    std::vector<halab::lab::LintFinding> findings() const
    {
        for (const auto& one : m_session->runner().view().steps)
            if (one.id == "build")
                return one.checks.front().findings;
        return {};
    }
    bool finds(const std::string& rule) const
    {
        const auto all = findings();
        return std::ranges::find(all, rule, &halab::lab::LintFinding::rule) != all.end();
    }

private Q_SLOTS:
    void soundAnswers_data()
    {
        QTest::addColumn<int>("answer");
        QTest::newRow("the lab's own") << 0;
        QTest::newRow("no label at all, and a list of all members") << 1;
        QTest::newRow("the same in other words") << 2;
        QTest::newRow("labels that the servers fill in") << 3;
    }
    void soundAnswers()
    {
        QFETCH(int, answer);
        open();
        build(answer == 0     ? ours()
                : answer == 1 ? withoutLabels()
                : answer == 2 ? inOtherWords()
                              : withNamesOfMachines());
        QVERIFY2(step() == "trial", lt::describe(*m_session).constData());
        QVERIFY(m_session->play());
        m_session->world().runUntil([this] { return step() != "trial"; }, 10min);
        QVERIFY2(step() == "single", lt::describe(*m_session).constData());
        const auto guide = m_session->runner().view();
        for (const auto& round : guide.steps[3].rounds)
            QVERIFY2(
                round.verdict == Verdict::Pass && (round.told == 1 || round.name == "network"), round.title.c_str());
        QCOMPARE(m_session->runner().score(), 90);
    }

    /// The feedback of a round gives its own count, without the notifications of later rounds.
    void oneRuleForEverything()
    {
        open();
        auto answer = ours();
        answer.rules = lt::with(fileOfLab("rules.yml"), "up{job=\"app\"}", "up");
        build(answer);
        QVERIFY(m_session->play());
        m_session->world().runUntil([] { return false; }, 4min);
        const auto round = m_session->runner().view().steps[3].rounds.front();
        QVERIFY2(round.told == 2 && round.text.starts_with("The webhook received 2 notifications about the app"),
            round.text.c_str());
    }

    /// A finding has the location of the mistake, and disappears when that is fixed.
    void theLinterReadsAlong()
    {
        open();
        const auto all = findings();
        const auto label = std::ranges::find(all, "replica-label-in-alerts", &halab::lab::LintFinding::rule);
        QVERIFY(label != all.end());
        QCOMPARE(label->file, std::string(configuration));
        QCOMPARE(label->line, 5);
        const auto peers = std::ranges::find(all, "cluster-not-connected", &halab::lab::LintFinding::rule);
        QVERIFY(peers != all.end());
        QVERIFY2(peers->node.starts_with("alertmanager-") && peers->file.empty(), "it stands among the flags");
        QVERIFY2(!finds("no-dead-mans-switch"), "the lab does not ask for it");
        write("prometheus-1", configuration, ours().a);
        const auto rest = findings();
        const auto other = std::ranges::find(rest, "replica-label-in-alerts", &halab::lab::LintFinding::rule);
        QVERIFY(other != rest.end());
        QCOMPARE(other->node, std::string("prometheus-2")); // it still sends the label
        write("prometheus-2", configuration, ours().b);
        QVERIFY(!finds("replica-label-in-alerts"));
        QVERIFY(finds("cluster-not-connected"));
    }

    /// The files and flags are correct, but no server has been reloaded or restarted.
    void writtenIsNotEnough()
    {
        open();
        for (const auto& [member, peers] : ours().peers)
            QVERIFY(m_session->perform(
                {.fault = "args.set", .node = member, .other = {}, .flags = {{"cluster.peer", {peers}}}},
                Actor::Student));
        for (const std::string server : {"prometheus-1", "prometheus-2"}) {
            write(server, configuration, server == "prometheus-1" ? ours().a : ours().b);
            write(server, rules, ours().rules);
        }
        m_session->world().runUntil([] { return false; }, 10s);
        const auto* judge = m_session->runner().judge("c3");
        QVERIFY(judge->verdict() != Verdict::Pass);
        QVERIFY2(judge->text().find("not all are in use") != std::string::npos, judge->text().c_str());
    }

    /// After the lint step has passed, the second Alertmanager is removed from both Prometheus configurations.
    void aTrialThatFails()
    {
        open();
        build(ours());
        QCOMPARE(step(), std::string("trial"));
        for (const std::string server : {"prometheus-1", "prometheus-2"}) {
            write(server, configuration, lt::with(ours().a, "      - alertmanager-2:9093\n\n", "\n"));
            act("reload", server);
        }
        QVERIFY(m_session->play());
        m_session->world().runUntil([] { return false; }, 5min);
        const auto rounds = m_session->runner().view().steps[3].rounds;
        QCOMPARE(rounds[0].verdict, Verdict::Fail);
        QCOMPARE(rounds[0].told, 0);
        QVERIFY2(
            rounds[0].text.find("after the linter had found nothing") != std::string::npos, rounds[0].text.c_str());
        QCOMPARE(rounds[1].verdict, Verdict::Pass);
        QCOMPARE(step(), std::string("trial"));
        build(ours());
        QVERIFY(m_session->play());
        m_session->world().runUntil([this] { return step() != "trial"; }, 10min);
        QCOMPARE(step(), std::string("single"));
    }
};

HALAB_TEST(BuiltPairsTest, "built_pairs")
#include "built_pairs_test.moc"
