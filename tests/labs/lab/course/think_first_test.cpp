// Tests that titles do not give away a result that the student is asked to predict. Spoilers are detected by keywords.
// The check that shows the result must have a pass message. Nor may the length of a choice give away an answer.

#include "exercise/question.h"
#include "lab/support.h"
#include "support/registry.h"

#include <QRegularExpression>

namespace lt = halab::test::lab;

namespace {

/// Returns true if `title` contains a phrase that typically gives away a result, such as "two notifications",
/// "duplicate" or "is lost".
bool revealsResult(const std::string& title)
{
    static const QRegularExpression resultPattern(
        QStringLiteral(
            "\\b(no|one|two)( further| second)? (notification|alert)s?\\b|only one alertmanager|twice|duplicate|false|"
            "\\bapart\\b|came back|is lost|is firing|stays quiet"),
        QRegularExpression::CaseInsensitiveOption);
    return QString::fromStdString(title).contains(resultPattern);
}

/// Returns the checks that show the actual outcome of a prediction.
std::vector<const halab::lab::Check*> predictionOutcomeChecks(const halab::lab::Exercise& exercise)
{
    std::vector<const halab::lab::Check*> out;
    for (const auto& step : exercise.steps) {
        for (const auto& check : step.checks) {
            for (const auto* question : check.predicate->questions()) {
                for (const auto& id : question->outcome.checks)
                    out.push_back(exercise.check(id));
            }
        }
    }
    return out;
}

/// Counts how often a student is right who always picks the longest choice, or always the shortest.
struct LengthGuesses {
    double longest = 0, shortest = 0;
    int questionCount = 0;

    /// Skips questions whose answer depends on the seed, or that accept several. A tie counts as a random pick.
    void add(const halab::lab::Question& question)
    {
        if (question.correctChoices.size() != 1 || question.correctChoices.front().starts_with("{{"))
            return;
        const auto lengthOf = [&](const std::string& choice) {
            return QString::fromStdString(question.choiceText(choice)).size();
        };
        const auto length = lengthOf(question.correctChoices.front());
        const double chance = 1.0 / double(std::ranges::count(question.choices, length, lengthOf));
        longest += length == lengthOf(std::ranges::max(question.choices, {}, lengthOf)) ? chance : 0;
        shortest += length == lengthOf(std::ranges::min(question.choices, {}, lengthOf)) ? chance : 0;
        ++questionCount;
    }
};

} // namespace

class TitleSpoilerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The lower bound keeps “never the longest” from becoming a clue.
    static void choiceLengthDoesNotRevealAnswer()
    {
        const auto machine = halab::makeMachineHost();
        LengthGuesses guesses;
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs")) {
            const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.folder).value();
            for (const auto& step : exercise.steps)
                for (const auto& check : step.checks)
                    for (const auto* question : check.predicate->questions())
                        guesses.add(*question);
        }
        qInfo("of %d: longest %.1f, shortest %.1f", guesses.questionCount, guesses.longest, guesses.shortest);
        QVERIFY(guesses.questionCount >= 50);
        for (const double right : {guesses.longest, guesses.shortest})
            QVERIFY(right >= 0.2 * guesses.questionCount && right <= 0.4 * guesses.questionCount);
    }

    void detectsTitleThatRevealsResult_data()
    {
        QTest::addColumn<QString>("title");
        QTest::addColumn<bool>("isRevealing");
        const auto row = [](const char* title, bool reveals) { QTest::newRow(title) << title << reveals; };
        row("Two halves, two notifications", true);
        row("Why only one notification", true);
        row("No further notification", true);
        row("The webhook receives a duplicate", true);
        row("What the webhook receives", false);
        row("Stop one Alertmanager", false);
    }

    void detectsTitleThatRevealsResult()
    {
        QFETCH(QString, title);
        QFETCH(bool, isRevealing);
        QCOMPARE(revealsResult(title.toStdString()), isRevealing);
    }

    void noTitleRevealsResult_data()
    {
        QTest::addColumn<QString>("lab");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs"))
            if (!lab.isChallenge) // a challenge's title states its goal
                QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder);
    }

    void noTitleRevealsResult()
    {
        QFETCH(QString, lab);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.toStdString(), "classroom");
        QVERIFY(exercise);
        std::vector<std::string> titles;
        for (const auto* check : predictionOutcomeChecks(*exercise)) {
            QVERIFY2(!check->pass.empty(), check->id.c_str());
            titles.push_back(check->title);
        }
        if (!titles.empty()) // without a prediction, the title may name the problem
            titles.push_back(exercise->title);
        for (const auto& step : exercise->steps)
            titles.push_back(step.title);
        for (const auto& fork : exercise->forks)
            titles.push_back(fork.say);
        for (const auto& title : titles)
            QVERIFY2(!revealsResult(title), title.c_str());
    }
};

HALAB_TEST(TitleSpoilerTest, "think_first")
#include "think_first_test.moc"
