// Runs every exercise with random mistakes, and verifies each count, time, node and cause in the cards, the guide and
// “Why?” against the trace (see fact_check.h). HALAB_SEEDS sets the number of seeds and HALAB_SEED the first one.

#include "any_way.h"
#include "base/text.h"
#include "fact_check.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

namespace true_sentences_detail {

using halab::lab::Actor;
using halab::lab::LabCommand;
using std::chrono::seconds;

/// Simulates a student who makes mistakes, attempts the step anyway, and often undoes the mistakes afterwards. Failed
/// steps are skipped.
class CarelessStudent {
public:
    CarelessStudent(const std::string& folder, int seed, lt::FactCheck::Tally& tally)
        : m_random(std::uint64_t(seed) * 1000 + qChecksum(QByteArray::fromStdString(folder.substr(folder.rfind('/')))))
        , m_session(std::move(*halab::lab::Session::open({.labFolder = folder,
              .runtime = "simulated",
              .timing = "classroom",
              .seed = std::uint64_t(seed),
              .headless = true,
              .listener = [this](const halab::Event& event) { hear(event); }})))
        , m_check(*m_session, m_trace, tally)
    {
        // The session listener receives redacted events, so subscribe to the trace directly.
        m_subscription =
            m_session->world().trace().subscribe([this](const halab::Event& event) { m_trace.add(event); });
    }
    ~CarelessStudent() { m_session->world().trace().unsubscribe(m_subscription); }
    CarelessStudent(const CarelessStudent&) = delete;
    CarelessStudent& operator=(const CarelessStudent&) = delete;

    /// Plays the whole exercise. On average one step in `odds` has mistakes; 0 disables mistakes.
    void play(std::uint64_t odds)
    {
        const auto& runner = m_session->runner();
        m_session->world().runUntil([&] { return runner.isReady(); }, std::chrono::minutes{10});
        while (runner.step() && m_check.objections().empty()) {
            const int step = runner.currentStep();
            const auto isOver = [&] { return runner.currentStep() != step; };
            m_story += "\n" + runner.step()->id + ":";
            for (auto left = odds > 0 && m_random.below(odds) == 0 ? 1 + m_random.below(2) : 0; left > 0 && !isOver();
                 --left) {
                makeMistake();
                watch(seconds{1 + m_random.below(8)});
            }
            if (!isOver())
                doStep();
            watch(seconds{runner.step() && !runner.step()->rounds.empty() ? 300
                          : odds > 0                                      ? 45
                                                                          : 600},
                [&] { return !m_session->isSolving() && (isOver() || runner.hasFailed()); });
            if (!isOver() || m_random.below(4) > 0)
                putRight();
            if (isOver())
                continue;
            watch(seconds{12});
            m_story += " skip";
            (void)(isOver() ? halab::Status{} : m_session->skipStep());
        }
        m_check.why();
    }

    /// Returns the statements that contradict the trace, followed by the action log. Empty if there are none.
    std::string objections() const
    {
        return m_check.objections().empty() ? "" : halab::joined(m_check.objections(), "\n") + m_story;
    }
    halab::lab::GuideView guide() const { return m_session->snapshot().guide; }

private:
    void hear(const halab::Event& event)
    {
        if (m_subscription == 0)
            m_trace.add(event);
    }

    /// Runs for `duration` or until `done`, and periodically verifies the displayed text against the trace.
    void watch(
        seconds time, const std::function<bool()>& done = [] { return false; })
    {
        constexpr std::chrono::milliseconds every{1900};
        const auto end = m_session->world().now() + time;
        while (!m_session->world().runUntil(done, every) && m_session->world().now() < end)
            m_check.look();
        m_check.look();
    }

    /// Solves the current step. Predictions are answered as the student, because the guide gives feedback only on the
    /// student's own.
    void doStep()
    {
        const auto& step = *m_session->runner().step();
        if (step.kind != "predict")
            return (void)m_session->solveStep();
        for (const auto& check : step.checks) {
            for (const auto* question : check.predicate->questions())
                m_session->answer(question->id,
                    question->choices.empty() ? std::to_string(int(question->max)) : question->right.front());
        }
        if (m_session->runner().step() == &step)
            (void)m_session->solveStep();
    }

    template <class T> const T& any(const std::vector<T>& list) { return list.at(m_random.below(list.size())); }

    void act(const LabCommand& command, const std::vector<LabCommand>& cures = {})
    {
        if (!m_session->perform(command, Actor::Student))
            return;
        m_story += " " + command.fault + " " + command.node + " " + command.other + command.file + ";";
        m_cures.insert(m_cures.begin(), cures.begin(), cures.end());
    }

    void putRight()
    {
        for (const auto& cure : std::exchange(m_cures, {}))
            act(cure);
    }

    void makeMistake()
    {
        static const std::vector<std::pair<std::string, std::string>> verbs{
            {"stop", "start"}, {"stop", "start"}, {"kill", "start"}, {"pause", "resume"}, {"restart", "start"}};
        const auto node = any(m_session->exercise().nodes);
        const auto to = [&](const std::string& fault) {
            return LabCommand{.fault = fault, .node = node.name, .other = {}};
        };
        const bool isAlertmanager = node.kind == halab::lab::NodeKind::Alertmanager;
        const auto sort = m_random.below(8);
        if (sort < 2) {
            const auto link = any(m_session->snapshot().links);
            act({.fault = "partition", .node = link.from, .other = link.to},
                {{.fault = "heal", .node = link.from, .other = link.to}});
        } else if (sort == 2 && !node.files.empty()) {
            auto broken = to("config.set"), whole = broken;
            broken.file = whole.file = node.files.begin()->first;
            whole.text = node.files.begin()->second;
            broken.text = whole.text + "\nnonsense: [\n";
            act(broken, {whole, to("reload"), to("start")});
            act(to(m_random.below(2) == 0 ? "reload" : "restart"));
        } else if (sort == 3 && isAlertmanager) {
            m_session->request(node.name, lt::silenceOf(".+"), seconds{5}, [](const auto& /*answer*/) {});
            m_story += " silence all;";
        } else if (sort == 4 && isAlertmanager) {
            auto flag = to("args.set");
            flag.flags = {{"data.retention", {"100h"}}};
            act(flag, {to("restart")});
            act(to("reload"));
        } else if (sort == 5 && m_session->play()) {
            m_story += " play;";
        } else {
            const auto& [fault, cure] = any(verbs);
            act(to(fault), {to(cure)});
        }
    }

    halab::Random m_random;
    lt::TraceReader m_trace;
    int m_subscription = 0;
    std::unique_ptr<halab::lab::Session> m_session;
    lt::FactCheck m_check;
    std::vector<LabCommand> m_cures;
    std::string m_story;
};

} // namespace true_sentences_detail

class TrueSentencesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void afterMistakes_data()
    {
        lt::any_way::labs([](const std::string& /*id*/) { return true; });
    }

    void afterMistakes()
    {
        QFETCH(const QString, lab);
        QFETCH(const int, seed);
        true_sentences_detail::CarelessStudent student(lab.toStdString(), seed, m_tally);
        student.play(2);
        QVERIFY2(student.objections().empty(), student.objections().c_str());
    }

    static void eachPredictionIsAnswered_data()
    {
        QTest::addColumn<QString>("lab");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs")) {
            const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.folder);
            if (std::ranges::count(exercise->steps, "predict", &halab::lab::Step::kind) > 0)
                QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder);
        }
    }

    /// The step that shows the actual outcome must also give a reason for it.
    void eachPredictionIsAnswered()
    {
        QFETCH(const QString, lab);
        true_sentences_detail::CarelessStudent student(lab.toStdString(), 1, m_tally);
        student.play(0);
        QVERIFY2(student.objections().empty(), student.objections().c_str());
        std::set<std::string> asked, answered;
        for (const auto& step : student.guide().steps) {
            for (const auto& check : step.checks)
                for (const auto& question : check.questions)
                    if (step.kind == "predict")
                        asked.insert(question.id);
            for (const auto& one : step.predictions) {
                qInfo("%s %s. %s", one.ask.c_str(), one.shown(one.truth).c_str(), one.because.c_str());
                if (!one.because.empty() || !one.sum.empty())
                    answered.insert(one.id);
            }
        }
        QCOMPARE(halab::joined(answered), halab::joined(asked));
    }

    /// Verifies that every category of statement was seen, because a pattern that no longer matches checks nothing.
    void cleanupTestCase()
    {
        for (const auto& [sort, count] : m_tally)
            qInfo("%6d %s", count, sort.c_str());
        if (QCoreApplication::arguments().size() > 2)
            return; // only selected rows were run
        for (const auto* sort :
            {"card: count", "card: time", "card: cause", "card: wait", "guide: count", "guide: time", "guide: node",
                "guide: cause", "guide: sum", "prediction", "prediction: cause", "why: cause", "why: time"})
            QVERIFY2(m_tally[sort] > 0, sort);
    }

private:
    lt::FactCheck::Tally m_tally;
};

HALAB_TEST(TrueSentencesTest, "true_sentences")
#include "true_sentences_test.moc"
