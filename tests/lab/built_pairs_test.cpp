// "Build a highly available pair" takes every sound answer: pairs that are written in different ways pass the linter
// and the trial with all points, and the linter speaks of what is wrong with the others.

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

/// In the values of the class.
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

/// What somebody writes for the pair.
struct Answer {
    std::map<std::string, std::string> peers; ///< by Alertmanager; several have commas between them
    std::string a, b, rules; ///< of both servers
};

Answer ours()
{
    return {.peers = {{"alertmanager-1", "alertmanager-2:9094"}, {"alertmanager-2", "alertmanager-1:9094"}},
        .a = fileOfLab("built-a.yml"),
        .b = fileOfLab("built-b.yml"),
        .rules = fileOfLab("built-rules.yml")};
}

/// Everybody has the list of all, and the servers have no label that could differ.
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

/// The label is made equal on the way, each Alertmanager has an entry of its own, and the watchers are written
/// otherwise.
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

/// One file for both servers, with the name of the machine that each runs on.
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

    /// At the step that asks for the pair.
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
    /// Has the lab do the steps before this one.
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

    /// Each round is told its own count, and not what later rounds have added.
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

    /// What is wrong is told at its place, and no longer when it is mended.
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
        QCOMPARE(other->node, std::string("prometheus-2")); // which still sends it
        write("prometheus-2", configuration, ours().b);
        QVERIFY(!finds("replica-label-in-alerts"));
        QVERIFY(finds("cluster-not-connected"));
    }

    /// Right, and in nobody's use.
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

    /// The linter was content, and then somebody took a server's second address away.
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
