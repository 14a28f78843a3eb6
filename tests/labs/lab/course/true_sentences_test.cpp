// Tests that the node cards, the guide and the “Why?” page agree with the trace. Runs every exercise with random
// mistakes, and verifies the counts, times, nodes and causes that fact_check.h recognizes in their texts. HALAB_SEEDS
// sets the number of seeds, and HALAB_SEED sets the first seed.

#include "base/text.h"
#include "lab/fact_check.h"
#include "lab/random_mistakes.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

namespace {

using halab::lab::Actor;
using halab::lab::LabCommand;
using std::chrono::seconds;

/// Simulates a student who makes mistakes, attempts the step anyway, and often undoes the mistakes afterwards. Failed
/// steps are skipped.
class CarelessStudent {
public:
    CarelessStudent(const halab::test::LabVersion& version, int seed, lt::FactCheck::ClaimCounts& tally)
        : m_random(std::uint64_t(seed) * 1000 + qChecksum('/' + version.name.toUtf8()))
        , m_session(std::move(*halab::lab::Session::open({.labFolder = version.folder().toStdString(),
              .runtime = "simulated",
              .timing = "classroom",
              .seed = std::uint64_t(seed),
              .headless = true,
              .listener = [this](const halab::Event& event) { recordStartupEvent(event); },
              .part = version.part})))
        , m_factCheck(*m_session, m_trace, tally)
    {
        // The session listener receives redacted events, so subscribe to the trace directly.
        m_subscription =
            m_session->world().trace().subscribe([this](const halab::Event& event) { m_trace.add(event); });
    }
    ~CarelessStudent() { m_session->world().trace().unsubscribe(m_subscription); }
    CarelessStudent(const CarelessStudent&) = delete;
    CarelessStudent& operator=(const CarelessStudent&) = delete;

    /// Plays the exercise until it ends or a displayed statement contradicts the trace. On average, one step in `odds`
    /// has mistakes. An `odds` of 0 disables mistakes.
    void play(std::uint64_t odds)
    {
        const auto& runner = m_session->runner();
        m_session->world().runUntil([&] { return runner.isReady(); }, std::chrono::minutes{10});
        while (runner.step() && m_factCheck.contradictions().empty()) {
            m_session->world().runUntil([&] { return !runner.isPreparing(); }, std::chrono::minutes{10});
            const int step = runner.currentStep();
            const auto isStepDone = [&] { return runner.currentStep() != step; };
            m_actionLog += "\n" + runner.step()->id + ":";
            for (auto remaining = odds > 0 && m_random.below(odds) == 0 ? 1 + m_random.below(2) : 0;
                 remaining > 0 && !isStepDone(); --remaining) {
                makeMistake();
                runAndVerify(seconds{1 + m_random.below(8)});
            }
            if (!isStepDone())
                doStep();
            runAndVerify(seconds{runner.step() && !runner.step()->rounds.empty() ? 300
                                 : odds > 0                                      ? 45
                                                                                 : 600},
                [&] { return !m_session->isSolving() && (isStepDone() || runner.hasFailed()); });
            if (!isStepDone() || m_random.below(4) > 0)
                undoMistakes();
            if (isStepDone())
                continue;
            runAndVerify(seconds{12});
            m_actionLog += " skip";
            (void)(isStepDone() ? halab::Status{} : m_session->skipStep());
        }
        m_factCheck.verifyWhyPage();
    }

    /// Returns the statements that contradict the trace, followed by the action log. Empty if there are none.
    std::string mismatchReport() const
    {
        return m_factCheck.contradictions().empty() ? ""
                                                    : halab::joined(m_factCheck.contradictions(), "\n") + m_actionLog;
    }
    halab::lab::GuideView guide() const { return m_session->snapshot().guide; }

private:
    void recordStartupEvent(const halab::Event& event)
    {
        if (m_subscription == 0)
            m_trace.add(event);
    }

    /// Runs for `duration` or until `done`, and periodically verifies the displayed text against the trace.
    void runAndVerify(
        seconds duration, const std::function<bool()>& done = [] { return false; })
    {
        constexpr std::chrono::milliseconds verifyInterval{1900};
        const auto end = m_session->world().now() + duration;
        while (!m_session->world().runUntil(done, verifyInterval) && m_session->world().now() < end)
            m_factCheck.verifyCurrentViews();
        m_factCheck.verifyCurrentViews();
    }

    /// Solves the current step. Submits predictions through Session::answer(), as a student would, because the guide
    /// gives no feedback on answers that solveStep() fills in.
    void doStep()
    {
        const auto& step = *m_session->runner().step();
        if (!step.kind.isPrediction)
            return (void)m_session->solveStep();
        for (const auto& check : step.checks) {
            for (const auto* question : check.predicate->questions())
                m_session->answer(question->id,
                    question->choices.empty() ? std::to_string(int(question->max)) : question->correctChoices.front());
        }
        if (m_session->runner().step() == &step)
            (void)m_session->solveStep();
    }

    template <class T> const T& pickRandom(const std::vector<T>& list) { return list.at(m_random.below(list.size())); }

    void perform(const LabCommand& command, const std::vector<LabCommand>& undoCommands = {})
    {
        if (!m_session->perform(command, Actor::Student))
            return;
        m_actionLog += " " + command.fault + " " + command.node + " " + command.otherNode + command.file + ";";
        m_undoCommands.insert(m_undoCommands.begin(), undoCommands.begin(), undoCommands.end());
    }

    void undoMistakes()
    {
        for (const auto& undo : std::exchange(m_undoCommands, {}))
            perform(undo);
    }

    void makeMistake()
    {
        static const std::vector<std::pair<std::string, std::string>> faultsWithUndo{
            {"stop", "start"}, {"stop", "start"}, {"kill", "start"}, {"pause", "resume"}, {"restart", "start"}};
        const auto node = pickRandom(m_session->exercise().nodes);
        const auto makeCommand = [&](const std::string& fault) {
            return LabCommand{.fault = fault, .node = node.name, .otherNode = {}};
        };
        const bool isAlertmanager = node.kind == halab::lab::NodeKind::Alertmanager;
        const auto mistakeKind = m_random.below(8);
        if (mistakeKind < 2) {
            const auto link = pickRandom(m_session->snapshot().links);
            perform({.fault = "partition", .node = link.from, .otherNode = link.to},
                {{.fault = "heal", .node = link.from, .otherNode = link.to}});
        } else if (mistakeKind == 2 && !node.files.empty()) {
            auto broken = makeCommand("config.set"), original = broken;
            broken.file = original.file = node.files.begin()->first;
            original.text = node.files.begin()->second;
            broken.text = original.text + "\nnonsense: [\n";
            perform(broken, {original, makeCommand("reload"), makeCommand("start")});
            perform(makeCommand(m_random.below(2) == 0 ? "reload" : "restart"));
        } else if (mistakeKind == 3 && isAlertmanager) {
            m_session->request(node.name, lt::makeSilenceRequest(".+"), seconds{5}, [](const auto& /*response*/) {});
            m_actionLog += " silence all;";
        } else if (mistakeKind == 4 && isAlertmanager) {
            auto flag = makeCommand("args.set");
            flag.flags = {{"data.retention", {"100h"}}};
            perform(flag, {makeCommand("restart")});
            perform(makeCommand("reload"));
        } else if (mistakeKind == 5 && m_session->play()) {
            m_actionLog += " play;";
        } else {
            const auto& [fault, undo] = pickRandom(faultsWithUndo);
            perform(makeCommand(fault), {makeCommand(undo)});
        }
    }

    halab::Random m_random;
    lt::TraceReader m_trace;
    int m_subscription = 0;
    std::unique_ptr<halab::lab::Session> m_session;
    lt::FactCheck m_factCheck;
    std::vector<LabCommand> m_undoCommands;
    std::string m_actionLog;
};

} // namespace

class MessageAccuracyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void messagesMatchTraceAfterMistakes_data() { lt::any_way::addLabRows(); }

    void messagesMatchTraceAfterMistakes()
    {
        QFETCH(const halab::test::LabVersion, version);
        QFETCH(const int, seed);
        CarelessStudent student(version, seed, m_tally);
        student.play(2);
        QVERIFY2(student.mismatchReport().empty(), student.mismatchReport().c_str());
    }

    static void explainsOutcomeOfEachPrediction_data()
    {
        QTest::addColumn<halab::test::LabVersion>("version");
        const auto machine = halab::makeMachineHost();
        for (const auto& version : halab::test::sweptVersions()) {
            const auto exercise =
                loadExercise(machine->host().disk(), version.folder().toStdString(), {}, 0, version.part);
            if (std::ranges::any_of(exercise->steps, [](const auto& step) { return step.kind.isPrediction; }))
                QTest::newRow(version.rowName().constData()) << version;
        }
    }

    /// Every prediction question must get a reason for its actual outcome: an explanation text or a delay breakdown.
    void explainsOutcomeOfEachPrediction()
    {
        QFETCH(const halab::test::LabVersion, version);
        CarelessStudent student(version, 1, m_tally);
        student.play(0);
        QVERIFY2(student.mismatchReport().empty(), student.mismatchReport().c_str());
        std::set<std::string> asked, explained;
        for (const auto& step : student.guide().steps) {
            for (const auto& check : step.checks)
                for (const auto& question : check.questions)
                    if (step.kind.isPrediction)
                        asked.insert(question.id);
            for (const auto& prediction : step.predictions) {
                qInfo("%s %s. %s", prediction.prompt.c_str(), prediction.displayText(prediction.actualAnswer).c_str(),
                    prediction.explanation.c_str());
                if (!prediction.explanation.empty() || !prediction.latencyParts.empty())
                    explained.insert(prediction.id);
            }
        }
        QCOMPARE(halab::joined(explained), halab::joined(asked));
    }

    /// The crash happens during the group wait, so the bar's segment is shorter than group_wait.
    void namesAWaitThatWasUnderWay()
    {
        CarelessStudent student({.name = "three-ways-to-leave"}, 1, m_tally);
        student.play(0);
        const auto guide = student.guide();
        const auto step = std::ranges::find(guide.steps, "crash", &halab::lab::StepView::id);
        QVERIFY(step != guide.steps.end() && !step->checks.front().latencyParts.empty());
        QCOMPARE(step->checks.front().latencyParts.front().text, "rest of the group wait");
    }

    /// Verifies that each listed category of statement was checked at least once. Otherwise a reworded text could stop
    /// matching its pattern, and the tests would silently skip it.
    void cleanupTestCase()
    {
        for (const auto& [category, count] : m_tally)
            qInfo("%6d %s", count, category.c_str());
        if (QCoreApplication::arguments().size() > 2 || !halab::test::isWholeSweep())
            return; // only selected rows were run
        for (const auto* category :
            {"card: count", "card: time", "card: cause", "card: wait", "guide: count", "guide: time", "guide: node",
                "guide: cause", "guide: sum", "prediction", "prediction: cause", "why: cause", "why: time"})
            QVERIFY2(m_tally[category] > 0, category);
    }

private:
    lt::FactCheck::ClaimCounts m_tally;
};

HALAB_TEST(MessageAccuracyTest, "true_sentences")
#include "true_sentences_test.moc"
