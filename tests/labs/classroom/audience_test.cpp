// Tests the votes of a presentation's audience, and the first answers that the teacher keeps for each student.

#include "base/i18n.h"
#include "classroom/results.h"
#include "classroom/saved_class.h"
#include "classroom/vote_page.h"
#include "support/registry.h"
#include "support/voting_phone.h"

#include <random>

using namespace halab;
using namespace halab::classroom;
using namespace std::chrono_literals;

class AudienceTest : public QObject {
    Q_OBJECT

    using Tally = std::map<std::string, int>;
    static constexpr Time start{1'767'225'600s};

    /// Returns a class with one student, whose ticket is "t".
    static Roster makeRoster()
    {
        Roster roster({.lab = "x"}, [] { return std::string("t"); });
        (void)roster.join({.name = "Anna"}, start);
        return roster;
    }
    static ReportResponse report(Roster& roster, const StudentProgress& progress, const std::optional<Vote>& vote = {})
    {
        const auto sent = parseStudentReport(toJson(StudentReport{.ticket = "t", .progress = progress, .vote = vote}));
        return parseReportResponse(toJson(roster.report(sent.value(), start).value())).value();
    }
    /// Returns the progress of a lab that knows only of `wrongAttempts`, with one question that is worth 20 points.
    static StudentProgress answered(const std::string& value, int wrongAttempts, int step = 1)
    {
        const bool isRight = value == "right";
        const int points = isRight ? 20 >> wrongAttempts : 0;
        StudentProgress progress{.lab = "x", .step = step, .stepCount = 3, .points = points};
        if (!value.empty())
            progress.answers["how"] = {
                .value = value, .isRight = isRight, .wrongAttempts = wrongAttempts, .points = points, .fullPoints = 20};
        return progress;
    }

    /// Returns the screen that reveals the answer to test::sampleVote().
    static AudienceScreen answerScreen()
    {
        auto question = *test::sampleVote().question;
        question.rightAnswers = {"right"};
        question.reason = "Gossip.";
        return {.title = "Lab", .answered = {question}};
    }

private Q_SLOTS:
    static void tellsEachVoterTheAnswerOnlyAfterTheReveal()
    {
        Audience audience;
        audience.show(test::sampleVote());
        audience.cast("a", {"x/how", "0"});
        audience.cast("b", {"x/how", "1"});
        QVERIFY(audience.ballotFor("a").results.empty());
        audience.show(answerScreen());
        audience.show({.title = "Lab", .caption = "The next scene"});
        const auto resultOf = [&](const char* voter) { return audience.ballotFor(voter).results.at(0); };
        QVERIFY((resultOf("a") == BallotResult{"How many?", "One", "Gossip.", "None", false}));
        QVERIFY(resultOf("b").isRight && resultOf("c").ownAnswer.empty());
        audience.show(test::sampleVote());
        QVERIFY(audience.ballotFor("a").results.empty());
    }

    static void refusesNumberOutsideTheRange_data()
    {
        QTest::addColumn<QString>("counted");
        for (const char* refused : {"11", "999999999999", "1.5", "-1", "two"})
            QTest::newRow(refused) << "";
        QTest::newRow("2 ") << "2";
        QTest::newRow("10,0") << "10";
    }
    static void refusesNumberOutsideTheRange()
    {
        QFETCH(const QString, counted);
        Audience audience;
        audience.show(
            {.question = PollQuestion{.lab = "x", .id = "n", .max = 10, .isWholeNumber = true}, .isOpen = true});
        audience.cast("a", {"x/n", QTest::currentDataTag()});
        QCOMPARE(audience.ballotFor("a").answer, counted.toStdString());
        QCOMPARE(audience.ballotFor("a").refusal, counted.isEmpty() ? "Enter a whole number from 0 to 10." : "");
    }

    static void saysThatALateChangeDoesNotCount()
    {
        Audience audience;
        auto screen = test::sampleVote();
        audience.show(screen);
        audience.cast("a", {"x/how", "0"});
        screen.isOpen = false;
        audience.show(screen);
        audience.cast("a", {"x/how", "0"}); // a repeated request
        QCOMPARE(audience.ballotFor("a").refusal, "");
        audience.cast("a", {"x/how", "1"});
        QVERIFY(audience.ballotFor("a").answer == "0" && !audience.ballotFor("a").refusal.empty());
        audience.show(test::sampleVote());
        QCOMPARE(audience.ballotFor("a").refusal, "");
    }

    static void countsTheLastVoteOfEachVoterWhileOpen()
    {
        for (const unsigned seed : {1U, 2U, 3U}) {
            std::mt19937 random(seed);
            Audience audience;
            auto screen = test::sampleVote();
            audience.show(screen);
            std::unordered_map<std::string, std::string> expected;
            for (int i = 0; i < 300; ++i) {
                screen.isOpen = random() % 4 != 0;
                audience.show(screen);
                const auto voter = std::to_string(random() % 20);
                const auto choice = random() % 3;
                const bool isCurrent = random() % 5 != 0;
                audience.cast(voter, {isCurrent ? "x/how" : "x/other", std::to_string(choice)});
                if (screen.isOpen && isCurrent && choice < 2)
                    expected[voter] = screen.question->choices[choice].id;
            }
            QVERIFY2(
                expected.size() > 10 && audience.shownPoll()->answers == expected, qPrintable(QString::number(seed)));
        }
    }

    static void normalizesNumbers_data()
    {
        QTest::addColumn<QString>("expected");
        for (const char* same : {"0", "10", "0.5", "100.25"})
            QTest::newRow(same) << same;
        QTest::newRow("01,50") << "1.5";
        QTest::newRow("30.0") << "30";
        QTest::newRow(".0") << "0";
        for (const char* invalid : {".", "-1", "1e3", "1.2.3", "<b>", "1234567890123"})
            QTest::newRow(invalid) << "";
    }
    static void normalizesNumbers()
    {
        QTEST(QString::fromStdString(normalizeVotedNumber(QTest::currentDataTag())), "expected");
    }

    static void keepsTheVoteOfAPhoneThatWasAway()
    {
        Audience audience;
        const std::string phone(32, 'a');
        audience.show(test::sampleVote());
        QVERIFY(audience.admitPhone(phone, start) && audience.admitPhone(std::string(32, 'b'), start));
        audience.cast(phone, {"x/how", "1"});
        QCOMPARE(audience.size(), 2U);
        audience.forgetAbsentVoters(start + Audience::forgetAfter);
        QCOMPARE(audience.size(), 1U);
        QCOMPARE(audience.ballotFor(phone).answer, "1");
        QVERIFY(!audience.admitPhone(Audience::voterOfSeat(1), start));
    }

    static void studentCountsWithOwnAnswerUntilVoting()
    {
        auto roster = makeRoster();
        report(roster, answered("wrong", 1));
        roster.showToAudience(test::sampleVote());
        QVERIFY(report(roster, {}).ballot == Ballot()); // an older client
        QCOMPARE(report(roster, {}, Vote()).ballot.answer, "0");
        QCOMPARE(report(roster, {}, Vote{"x/how", "1"}).ballot.answer, "1");
        roster.showToAudience(test::sampleVote());
        QCOMPARE(roster.audience().shownPoll()->tally(), (Tally{{"right", 1}}));
    }

    static void savesVotesWithTheClassAndItsResults()
    {
        auto roster = makeRoster();
        roster.showToAudience(test::sampleVote());
        for (const char* voter : {"a", "b", "c"})
            roster.audience().cast(voter, {"x/how", *voter == 'a' ? "0" : "1"});
        roster.showToAudience(answerScreen());
        Roster restored({}, {});
        restored.restore(parseSavedClass(serializeClass(roster, start)).value());
        QVERIFY(formatResultsCsv(restored).ends_with("\r\n,audience,x,,,,,,,\"None: 1; One (right): 2\"\r\n"));
        restored.showToAudience(test::sampleVote());
        QCOMPARE(restored.audience().ballotFor("b").answer, "1");
    }

    static void opensClassThatWasSavedWithoutVotes()
    {
        Roster roster({}, {});
        roster.restore(parseSavedClass(R"({"at":1767225600000,"lastOrder":1,"task":{"lab":"x"},"seats":[{"seat":1,
            "ticket":"t","name":"Anna","typed":"Anna","joined":1767225600000,"progress":{"lab":"x","step":1,"steps":3,
            "points":7,"answers":{"how":{"value":"wrong","right":false,"wrong":1}}},"hints":{},"results":[]}]})")
                           .value());
        QCOMPARE(roster.seats().at(1).progress.points, 7);
        QCOMPARE(roster.seats().at(1).answerTo("x", "how")->value, "wrong");
        QVERIFY(!roster.audience().hasVotes());
    }

    static void reloadChangesNeitherFirstAnswerNorPoints_data()
    {
        QTest::addColumn<int>("points");
        QTest::newRow("right") << 20;
        QTest::newRow("wrong right") << 10;
        QTest::newRow("wrong reload right") << 10;
        QTest::newRow("wrong reload other reload right") << 5;
        QTest::newRow("wrong other reload right") << 5;
        QTest::newRow("wrong right reload right") << 10;
    }
    static void reloadChangesNeitherFirstAnswerNorPoints()
    {
        auto roster = makeRoster();
        const auto actions = QString(QTest::currentDataTag()).split(' ');
        int wrongAttempts = 0;
        for (const auto& action : actions) {
            const bool isReload = action == "reload";
            wrongAttempts = isReload ? 0 : wrongAttempts + int(action != "right");
            if (isReload)
                report(roster, {.lab = "x"});
            for (int repeat = 0; repeat < 2; ++repeat)
                report(roster, answered(isReload ? "" : action.toStdString(), wrongAttempts));
            QCOMPARE(roster.seats().at(1).answerTo("x", "how")->firstValue(), actions.first().toStdString());
        }
        for (int repeat = 0; repeat < 2; ++repeat)
            report(roster, answered("right", wrongAttempts, 3));
        const auto& result = roster.seats().at(1).results.at("x").progress;
        QTEST(result.points, "points");
        report(roster, answered("", 0, 0)); // the finished exercise is repeated
        report(roster, answered("right", 0, 3));
        QCOMPARE(result.points, 20);
    }

    static void pageFollowsTheLanguage()
    {
        I18n::setLanguage(
            "de", [](const char* /*text*/, const char* /*note*/, int /*count*/) { return std::string("<\"ü>"); });
        const auto page = QString::fromStdString(findVotePageFile(votePagePath).value().body);
        I18n::setLanguage("en", nullptr);
        QVERIFY(page.contains(R"(<html lang="de">)") && page.contains("&lt;&#34;ü&gt;</button>"));
        QVERIFY(!page.contains("ü>") && !page.contains("Your vote"));
    }

    static void pageIsSmallAndSelfContained()
    {
        std::string all;
        for (const char* path : {votePagePath, "/vote/page.css", "/vote/page.js"})
            all += findVotePageFile(path).value().body;
        QVERIFY(all.size() <= 30'000);
        QVERIFY(!all.contains("://") && !all.contains("innerHTML"));
        QVERIFY(
            findVotePageFile(votePagePath)->headers.value("Content-Security-Policy").starts_with("default-src 'none'"));
    }
};

HALAB_TEST(AudienceTest, "audience")
#include "audience_test.moc"
