// Tests a question with several correct choices, some of which refer to locations in a node's files.

#include "lab/saved_run.h"
#include "support.h"
#include "support/registry.h"

#include <sstream>

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict;
using halab::lab::Session;
namespace lt = halab::test::lab;

class SeveralAnswersTest : public QObject {
    Q_OBJECT

    static std::string labYaml()
    {
        auto text = lt::with(lt::smallLab(), "spare: {kind: receiver}",
            "spare: {kind: receiver, files: {/etc/letters.yml: letters.yml}}");
        text = lt::with(text, "choices: [it stopped, it sang], is: it stopped, wrong: {it sang: No.}",
            "choices: [z, y, x, w, v, u], all_of: [z, x, u], wrong: {y: Not y., w: Not w., v: Not v.}, "
            "places: {x: {at: spare, file: /etc/letters.yml, path: letters.2}, w: {at: hook}}");
        return lt::with(text, "solve: [{answer: {id: what, value: it stopped}}]",
            "solve: [{answer: {id: what, value: z}}, {answer: {id: what, value: x}}, {answer: {id: what, value: u}}]");
    }

    std::unique_ptr<lt::LabFolder> m_folder;
    std::unique_ptr<Session> m_session;

    const halab::lab::Judge& judge() const { return *m_session->runner().judge("answered"); }
    halab::lab::GuideQuestionView question() const
    {
        return m_session->runner().view().steps.back().checks.front().questions.front();
    }
    /// Submits the space-separated answers one by one.
    void submitAnswers(const QString& answers)
    {
        std::istringstream stream(answers.toStdString());
        for (std::string answer; stream >> answer;) {
            m_session->answer("what", answer);
            m_session->world().runUntil([] { return false; }, 1s);
        }
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<lt::LabFolder>(labYaml());
        QFile letters(m_folder->folder.filePath("letters.yml"));
        QVERIFY(letters.open(QIODevice::WriteOnly) && letters.write("letters:\n- z\n- y\n- x\n") > 0);
        letters.close();
        auto opened =
            Session::open({.labFolder = m_folder->path(), .runtime = "simulated", .timing = "fast", .headless = true});
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        m_session = std::move(*opened);
        m_session->world().runUntil([&] { return m_session->runner().isReady(); }, 1min);
        QVERIFY(m_session->perform({.fault = "stop", .node = "hook", .otherNode = {}}, halab::lab::Actor::Student));
        m_session->world().runUntil([&] { return m_session->runner().currentStep() == 1; }, 1min);
        QCOMPARE(m_session->runner().currentStep(), 1);
    }

    void givesFeedbackAndPointsPerAnswer_data()
    {
        QTest::addColumn<QString>("answers");
        QTest::addColumn<QString>("text");
        QTest::addColumn<ExerciseVerdict>("verdict");
        QTest::addColumn<int>("points"); // out of 40
        QTest::newRow("nothing") << ""
                                 << "" << ExerciseVerdict::Unknown << 0;
        QTest::newRow("a right one") << "x"
                                     << "1 of 3 found." << ExerciseVerdict::Unknown << 0;
        QTest::newRow("the same again") << "x x"
                                        << "1 of 3 found." << ExerciseVerdict::Unknown << 0;
        QTest::newRow("a wrong one") << "x y"
                                     << "Not y." << ExerciseVerdict::Fail << 0;
        QTest::newRow("and a right one") << "x y u"
                                         << "2 of 3 found." << ExerciseVerdict::Unknown << 0;
        QTest::newRow("all") << "x u z"
                             << "Indeed." << ExerciseVerdict::Pass << 40;
        QTest::newRow("all, and one wrong") << "x y u z"
                                            << "Indeed." << ExerciseVerdict::Pass << 33;
        QTest::newRow("wrong twice") << "y y x u z"
                                     << "Indeed." << ExerciseVerdict::Pass << 33;
        QTest::newRow("whatever there is") << "y w v x u z"
                                           << "Indeed." << ExerciseVerdict::Pass << 20;
    }

    void givesFeedbackAndPointsPerAnswer()
    {
        QFETCH(QString, answers);
        QFETCH(QString, text);
        QFETCH(ExerciseVerdict, verdict);
        QFETCH(int, points);
        submitAnswers(answers);
        QCOMPARE(judge().text(), text.toStdString());
        QCOMPARE(judge().verdict(), verdict);
        QCOMPARE(judge().points(), points);
    }

    void guideShowsGivenAnswersAndLocations()
    {
        submitAnswers("x y");
        const auto view = question();
        QVERIFY(view.requiresAllCorrect);
        QCOMPARE(view.choices, (std::vector<std::string>{"z", "y", "x", "w", "v", "u"})); // not shuffled
        QCOMPARE(view.correctChoices, std::vector<std::string>{"x"});
        QCOMPARE(view.wrongChoices, std::vector<std::string>{"y"});
        QCOMPARE(view.feedback, std::string("Not y."));
        QCOMPARE(view.choiceLocations.at("x").line, 4);
        QCOMPARE(view.choiceLocations.at("x").file, std::string("/etc/letters.yml"));
        QVERIFY(view.choiceLocations.at("w").file.empty());
    }

    /// Answers to multi-select questions need not be saved, because the lab's solution supplies them when the run is
    /// resumed.
    void savedRunOmitsMultiSelectAnswers()
    {
        submitAnswers("x u z");
        auto guide = m_session->runner().view();
        guide.finished = false;
        QCOMPARE(halab::lab::captureSavedRun(guide, "fast").steps.back().answers.size(), std::size_t{0});
    }
};

HALAB_TEST(SeveralAnswersTest, "several_answers")
#include "several_answers_test.moc"
