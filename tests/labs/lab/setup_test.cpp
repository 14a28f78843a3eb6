// Tests the hidden setup actions that a lab performs before its first step. The student has to diagnose the resulting
// fault, so the actions are revealed only at the end.

#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "support.h"
#include "support/real_time.h"

#include <algorithm>
#include <ranges>
#include <set>

using namespace std::chrono_literals;
using halab::lab::Session;
namespace kind = halab::kind;
namespace lt = halab::test::lab;

namespace {

/// Returns a lab with two Alertmanagers and one hidden fault, which the seed selects. Either the link between the
/// Alertmanagers is cut, or am-2 has a different peer timeout.
std::string hiddenCauseLabYaml()
{
    return R"(halab: 1
id: hidden
title: Something is wrong
runtimes: [loopback, simulated]
seed: 1
timings: {only: {}}
variables:
  cause: {pool: [a cut link, another flag], pick: seed}
  proof: {pool: [silence on the line, its flags], pick: cause}
topology:
  defaults: {alertmanager: {files: {/etc/am.yml: am.yml}, args: {config.file: /etc/am.yml, cluster.gossip-interval: 50ms}}}
  nodes:
    am-1: {kind: alertmanager, args: {cluster.peer: "am-2:9094"}}
    am-2: {kind: alertmanager, args: {cluster.peer: "am-1:9094"}}
setup:
  - when: {cause: another flag}
    do: [{args.set: {node: am-2, args: {cluster.peer-timeout: 77s}}}]
  - when: {cause: a cut link}
    do: [{partition: {a: am-1, b: am-2}}]
  - silence.create: {at: am-1, match: {alertname: Old}}
ready: [{id: pair, title: the two have met, am.cluster: {at: [am-1, am-2], members: 2, status: ready}, eventually: {within: 20s}}]
steps:
  - id: name
    title: Name it
    text: What is wrong?
    kind: diagnose
    solve: [{answer: {id: cause, value: "{{cause}}"}}, {answer: {id: proof, value: "{{proof}}"}}]
    checks:
      - id: named
        points: 60
        answer: {id: cause, ask: "What?", choices: [a cut link, another flag], is: "{{cause}}", wrong: {a cut link: It is whole., another flag: They are the same.}}
      - id: proven
        points: 20
        answer: {id: proof, ask: "Where?", choices: [silence on the line, its flags], is: "{{proof}}", wrong: {silence on the line: They talk., its flags: Look again.}}
  - id: mend
    title: Mend it
    text: Mend it.
    kind: repair
    solve:
      - when: {cause: a cut link}
        do: [{heal: {a: am-1, b: am-2}}]
    checks: [{id: whole, points: 20, am.cluster: {at: [am-1, am-2], members: 2}, eventually: {within: 60s}}]
finish: {text: The end.}
grading: {pass: 70}
)";
}

/// A lab session and the events that its listener has received.
struct ObservedSession {
    explicit ObservedSession(const std::string& text, std::uint64_t seed, const std::string& runtime = "simulated")
        : lab(text)
    {
        QFile file(lab.folder.filePath(QStringLiteral("am.yml")));
        if (file.open(QIODevice::WriteOnly))
            file.write("route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
        file.close();
        auto opened = Session::open({.labFolder = lab.path(),
            .runtime = runtime,
            .seed = seed,
            .headless = true,
            .listener = [this](const halab::Event& event) { events.push_back(event); }});
        if (!opened)
            qWarning("%s", opened.error().toString().c_str());
        else
            session = std::move(*opened);
    }

    bool runUntilReady() const
    {
        return session && session->world().runUntil([&] { return session->runner().isReady(); }, 1min);
    }
    std::string hiddenCause() const { return session->exercise().variable("cause", session->snapshot().seed); }
    bool hasEvent(std::string_view eventKind) const
    {
        return std::ranges::any_of(events, [&](const halab::Event& event) { return event.kind == eventKind; });
    }
    bool showsCutLink() const
    {
        return std::ranges::any_of(session->snapshot().links, [](const auto& link) { return link.cut; });
    }

    lt::LabFolder lab;
    std::vector<halab::Event> events;
    /// The lab session. It must be destroyed before `events`, because it appends to that list.
    std::unique_ptr<Session> session;
};

} // namespace

class SetupTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void solutionPassesForEveryCause_data()
    {
        QTest::addColumn<quint64>("seed");
        for (quint64 seed = 1; seed <= 6; ++seed)
            QTest::addRow("seed %d", int(seed)) << seed;
    }

    void solutionPassesForEveryCause()
    {
        QFETCH(quint64, seed);
        const ObservedSession lab(hiddenCauseLabYaml(), seed);
        QVERIFY(lab.session);
        QVERIFY2(lt::playSolved(*lab.session, 5min), lt::describe(*lab.session).constData());
        QVERIFY2(lab.session->runner().allPassed(), lt::describe(*lab.session).constData());
    }

    void seedsSelectDifferentCauses()
    {
        std::set<std::string> causes;
        for (quint64 seed = 1; seed <= 6; ++seed)
            causes.insert(ObservedSession(hiddenCauseLabYaml(), seed).hiddenCause());
        QCOMPARE(causes.size(), std::size_t(2));
    }

    void hidesSetupUntilFinish_data()
    {
        QTest::addColumn<QString>("cause");
        QTest::addColumn<QString>("runtime");
        for (const auto* const runtime : {"simulated", "loopback"}) {
            for (const auto* const cause : {"a cut link", "another flag"})
                QTest::addRow("%s, %s", cause, runtime) << cause << runtime;
        }
    }

    void hidesSetupUntilFinish()
    {
        QFETCH(QString, cause);
        QFETCH(QString, runtime);
        quint64 seed = 1;
        while (ObservedSession(hiddenCauseLabYaml(), seed).hiddenCause() != cause.toStdString())
            ++seed;
        const ObservedSession lab(hiddenCauseLabYaml(), seed, runtime.toStdString());
        QVERIFY2(lab.runUntilReady(), lab.session ? lt::describe(*lab.session).constData() : "");
        auto& session = *lab.session;
        const bool isCut = cause == QLatin1String("a cut link");
        QCOMPARE(session.world().links().between("am-1", "am-2").cut, isCut);
        QVERIFY(!lab.showsCutLink());
        QVERIFY(session.snapshot().hasHiddenFaults); // so the link's menu still offers to heal it
        for (const auto* const eventKind : {kind::linkChanged, kind::flagsChanged, kind::silenceCreated})
            QVERIFY2(!lab.hasEvent(eventKind), eventKind);
        const auto settings = session.settings("am-2");
        QCOMPARE(settings.flags, settings.givenFlags);
        QCOMPARE(std::ranges::count(settings.flags, "--cluster.peer-timeout=77s"), isCut ? 0 : 1);

        for (int step = 0; step < 2; ++step)
            QVERIFY(session.skipStep());
        QVERIFY(session.world().runUntil([&] { return session.snapshot().guide.finished; }, 1min));
        const auto text = session.snapshot().guide.finishText;
        const auto* const expectedText = isCut ? "cut the link from am-1 to am-2" : "changed the flags of am-2";
        QVERIFY2(text.starts_with("The end.\n\nBefore you began, the lab had "), text.c_str());
        QVERIFY2(text.contains(expectedText), text.c_str());
        QVERIFY2(text.ends_with("and created a silence on am-1."), text.c_str());
        QVERIFY(session.world().runUntil([&] { return lab.showsCutLink() == isCut; }, 10s));
    }

    /// Unlike setup actions, a step's `play` actions are not hidden, because the topology view shows their effects.
    /// Their events reach the listener, and the finish text does not list them.
    void playActionsAreNotHidden()
    {
        const ObservedSession lab(
            lt::with(hiddenCauseLabYaml(), "    kind: diagnose\n",
                "    kind: diagnose\n    play: {title: Play it, do: [{stop: {node: am-2}}, {start: {node: "
                "am-2}}]}\n"),
            1);
        QVERIFY(lab.runUntilReady());
        auto& session = *lab.session;
        QVERIFY(session.play());
        QVERIFY(session.world().runUntil([&] { return !session.snapshot().guide.playing; }, 1min));
        QVERIFY(session.world().runUntil([&] { return lab.hasEvent(kind::nodeStopped); }, 1min));
        for (int step = 0; step < 2; ++step)
            QVERIFY(session.skipStep());
        const auto text = session.snapshot().guide.finishText;
        QVERIFY2(text.ends_with("and created a silence on am-1."), text.c_str());
    }

    void changingLinkRevealsItsState()
    {
        quint64 seed = 1;
        while (ObservedSession(hiddenCauseLabYaml(), seed).hiddenCause() != "a cut link")
            ++seed;
        const ObservedSession lab(hiddenCauseLabYaml(), seed);
        QVERIFY(lab.runUntilReady());
        QVERIFY(lt::setLink(*lab.session, "am-1", "am-2", {.cut = true}));
        QVERIFY(lab.showsCutLink());
        QVERIFY(lab.hasEvent(kind::linkChanged));
    }

    void reportsFailedSetup()
    {
        const ObservedSession lab(lt::with(hiddenCauseLabYaml(),
                                      "  - silence.create: {at: am-1, match: {alertname: Old}}", "  - start: am-1"),
            1);
        QVERIFY(lab.session);
        QVERIFY(lab.session->world().runUntil([&] { return !lab.session->solveError().empty(); }, 1min));
        const auto guide = lab.session->snapshot().guide;
        QVERIFY(!guide.ready);
        QCOMPARE(
            guide.warnings, std::vector<std::string>{"The lab cannot start: am-1 is running, so it cannot be started"});
    }

    /// Like Prometheus, the lab resends a posted alert. The alert must keep firing for its `lasts` duration, and then
    /// stop.
    void resendsPostedAlertUntilItEnds()
    {
        auto text = lt::with(hiddenCauseLabYaml(), "  - silence.create: {at: am-1, match: {alertname: Old}}",
            "  - alert.post: {at: [am-1, am-2], labels: {alertname: Fire}, since: 1m, lasts: 31s, every: 2s}");
        const ObservedSession lab(text, 1);
        QVERIFY(lab.runUntilReady());
        auto& world = lab.session->world();
        const auto end = world.now() + 31s;
        const auto isFiring = [&] {
            const auto nodes = lab.session->snapshot().nodes;
            return std::ranges::all_of(nodes, [](const auto& node) { return node.alertsFiring == 1; });
        };
        QVERIFY(world.runUntil(isFiring, 5s));
        QVERIFY(!world.runUntil([&] { return !isFiring(); }, end - world.now() - 2s));
        QVERIFY(world.runUntil([&] { return !isFiring(); }, 5s));
        QVERIFY(!world.runUntil(isFiring, 20s));
    }

    /// The seed selects the lab's hidden fault. With `hidesByChance`, a new run gets a random seed unless one is given.
    /// A resumed run keeps its saved seed.
    void picksRandomSeedUnlessGivenOrResumed()
    {
        std::set<std::uint64_t> seeds;
        const lt::LabFolder lab(hiddenCauseLabYaml());
        QFile config(lab.folder.filePath("am.yml"));
        QVERIFY(
            config.open(QIODevice::WriteOnly) && config.write("route: {receiver: r}\nreceivers: [{name: r}]\n") > 0);
        config.close();
        const auto seedOf = [&](halab::lab::SessionOptions options) {
            options.labFolder = lab.path();
            options.runtime = "simulated";
            const auto session = Session::open(std::move(options));
            return session ? (*session)->snapshot().seed : 0;
        };
        for (int i = 0; i < 5; ++i)
            seeds.insert(seedOf({.hidesByChance = true}));
        QVERIFY(seeds.size() > 1 && !seeds.contains(0));
        QCOMPARE(seedOf({}), std::uint64_t{1});
        QCOMPARE(seedOf({.seed = 7, .hidesByChance = true}), std::uint64_t{7});
        QCOMPARE(seedOf({.hidesByChance = true, .resume = {.timing = {}, .seed = 77, .steps = {}}}), std::uint64_t{77});
    }
};

HALAB_REAL_TIME_TEST(SetupTest, "setup")
#include "setup_test.moc"
