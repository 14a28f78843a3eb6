// Tests a talk together with its class: the votes of phones and students, and the page "Your turn".

#include "app/teach/voting_room.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/class_workbook.h"
#include "gui/teach/classroom/student/ballot_card.h"
#include "gui/teach/classroom/student/student_session.h"
#include "support/real_time.h"
#include "support/voting_phone.h"

#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>

using namespace halab;
using namespace halab::app;

class TalkRoomTest : public QObject {
    Q_OBJECT

    static Endpoint endpointOf(const ClassHost& host) { return {"127.0.0.1", host.address().port}; }

    /// Lets `phone` answer the open question with its first choice, or with the number 0.
    static bool voteFrom(test::VotingPhone& phone, const ClassHost& host)
    {
        const classroom::Vote vote{host.roster().audience().openQuestion()->key(), "0"};
        phone.send(vote);
        return test::waitFor([&] {
            if (phone.status() == 429)
                phone.send(vote);
            return phone.ballot().answer == vote.answer;
        });
    }

    /// Presents exercise 2 to its end, and returns its events up to the last scene.
    static QStringList presentAndTrace(bool hasAudience)
    {
        test::VotingRoom room("2");
        std::vector<Event> events;
        const QObject observer;
        connect(&room.window().controller(), &LabController::eventsArrived, &observer,
            [&](const lab::EventBatch& batch) { events.append_range(*batch); });
        if (hasAudience && !room.letAudienceIn())
            return {};
        const auto machine = makeMachineHost();
        std::size_t voteCount = 0;
        while (room.advanceToVote()) {
            if (hasAudience) {
                test::VotingPhone phone(machine->host(), endpointOf(room.host()), voteCount);
                voteCount += std::size_t(voteFrom(phone, room.host()));
            }
            room.advance();
        }
        if (!room.presenter().isOver() || (voteCount > 0) != hasAudience)
            return {};
        const auto& last = *room.frame().snapshot;
        QStringList out;
        for (const auto& event : events)
            if (event.at < last.now - std::chrono::seconds{1}) // later ones may still wait for their animation
                out << QString("%1 %2 %3")
                           .arg((event.at - last.startedAt).count())
                           .arg(event.id)
                           .arg(event.node.c_str());
        out.sort();
        return out;
    }

private Q_SLOTS:
    static void initTestCase() { test::LabWindow::useOwnSettings(); }
    static void init() { QSettings().clear(); }

    static void yourTurnStartsEachExerciseOnce()
    {
        test::VotingRoom room("hour");
        QVERIFY(room.letAudienceIn());
        QVERIFY(room.host().address().ip.isLoopback());
        test::saveScreenshot(room.projector(), "vote-first-page");
        auto& roster = room.host().roster();
        const auto ticket = roster.join({.name = "Anna"}, room.host().now()).value().ticket;
        const QSignalSpy switches(&room.host(), &ClassHost::lessonChanged);
        const auto isYourTurn = [&] { return !room.frame().assignment.labFolder.empty(); };
        QVERIFY(room.advanceUntil(isYourTurn));
        QVERIFY2(room.status().endsWith("Done: 0 of 1") && room.frame().room.url == room.host().url(),
            qPrintable(room.status()));
        QVERIFY(roster.report(
            {.ticket = ticket, .progress = {.lab = "silence-sync", .step = 3, .stepCount = 3}}, room.host().now()));
        QVERIFY(test::waitFor([&] { return room.status().endsWith("Done: 1 of 1"); }));
        test::saveScreenshot(room.projector(), "vote-your-turn");
        QCOMPARE(room.presenter().plannedMinutes(), 5);
        QVERIFY(room.advance() && room.advanceUntil(isYourTurn));
        QCOMPARE(roster.task().lab, "lose-one-prometheus");
        do
            room.presenter().back();
        while (!isYourTurn());
        QCOMPARE(switches.count(), 1);
    }

    static void studentVotesAndResultSurvivesEscape()
    {
        test::VotingRoom room("1");
        QVERIFY(room.letAudienceIn());
        LabController controller;
        StudentSession student(controller, room.window().labOpener().list());
        BallotCard card;
        connect(&student, &StudentSession::ballotChanged, &card, &BallotCard::setBallot);
        connect(&card, &BallotCard::voted, &student, &StudentSession::vote);
        student.join(endpointOf(room.host()), "Anna");
        QVERIFY(room.advanceToVote() && test::waitFor([&] { return card.isVisible(); }));
        QVERIFY(room.projector().findChild<QWidget*>("timingMark")->isVisible());
        for (auto* text : card.findChildren<QLabel*>())
            if (text->buddy() == card.findChild<QPushButton*>("ballotChoice1"))
                QTest::mouseClick(text, Qt::LeftButton);
        QVERIFY(test::waitFor([&] { return room.status() == "1 of 1 have voted."; }));
        QVERIFY(room.frame().votes.isEmpty());
        const QMap<QString, int> expected{{QString::fromStdString(room.frame().scene.question.choices[1].id), 1}};
        QVERIFY(room.advance());
        QCOMPARE(room.frame().votes, expected);
        QVERIFY(test::waitFor([&] { return !card.findChild<QPushButton*>("ballotChoice0")->isEnabled(); }));
        QVERIFY(room.host().hasUnsavedResults());
        QVERIFY(classWorkbook(room.host().roster(), room.host().lessons()).contains("sheet4.xml"));
        const auto before = room.frame().snapshot;
        QTest::keyClick(&room.projector(), Qt::Key_Escape);
        room.teaching().present();
        QVERIFY(test::waitFor([&] { return room.presenter().shown() && room.frame().snapshot != before; }));
        QCOMPARE(room.frame().votes, expected);
        QVERIFY(!room.presenter().isVoteOpen() && room.advance());
        QVERIFY(room.frame().scene.kind != lab::Scene::Kind::Question);
        QCOMPARE(room.frame().votes, expected);
        QVERIFY(test::waitFor([&] { return !card.isVisible(); }));
        QTest::keyClick(&room.projector(), Qt::Key_Escape);
        room.teaching().openClass();
        const auto* bars = room.window().findChild<QWidget*>("voteCard")->findChild<AnswerBars*>();
        QVERIFY(
            test::waitFor([&] { return std::ranges::count(bars->rows(), true, &AnswerBars::Row::isCorrect) == 1; }));
        QCOMPARE(bars->rows().at(1).studentCount, 1);
        test::saveScreenshot(room.window(), "vote-class-page");
    }

    static void studentVotesANumber()
    {
        BallotCard card;
        QStringList answers;
        connect(&card, &BallotCard::voted, [&](const classroom::Vote& vote) { answers << vote.answer.c_str(); });
        card.setBallot({.caption = "When?", .question = "x/when", .unit = "s", .isOpen = true});
        auto* field = card.findChild<QLineEdit*>("ballotNumber");
        for (const char* typed : {"soon", "2,50"}) {
            field->setText(typed);
            QTest::keyClick(field, Qt::Key_Return);
        }
        QCOMPARE(answers, QStringList{"2.5"});
    }

    static void votesLeaveTheTraceUnchanged()
    {
        const auto alone = presentAndTrace(false);
        QVERIFY(alone.size() > 100);
        QCOMPARE(presentAndTrace(true), alone);
    }
};

HALAB_REAL_TIME_TEST(TalkRoomTest, "talk_room")
#include "talk_room_test.moc"
