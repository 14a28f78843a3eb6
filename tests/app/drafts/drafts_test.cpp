// Tests the one rule for unsaved work: only its owner removes it. The files in release_1_6 were written by that
// release.

#include "app/drafts/drafting_window.h"
#include "app/drafts/pseudo_terminal.h"
#include "app/teach/voting_room.h"
#include "convert/cluster.h"
#include "gui/kit/platform/running.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/class_documents.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/teacher_strip.h"
#include "support/real_time.h"
#include "support/sweep.h"
#include "support/voting_phone.h"

#include <QDir>
#include <QFile>
#include <QMessageBox>
#include <QSettings>

#include <array>
#include <csignal>
#include <string>
#include <utility>

using namespace halab;
using namespace halab::app;

class DraftsTest : public QObject {
    Q_OBJECT

    static QString dataPath(const QString& name) { return qEnvironmentVariable("XDG_DATA_HOME") + '/' + name; }
    static QStringList draftNames() { return QDir(dataPath("halab/drafts")).entryList({"*draft"}); }
    static QString samplePath(const QString& name)
    {
        return qEnvironmentVariable("HALAB_SOURCE_DIR", ".") + "/tests/app/drafts/release_1_6/" + name;
    }
    static QString stripText(MainWindow& window) { return window.findChild<TeacherStrip*>()->text(); }

    /// Accepts the dialog for the address with a free port.
    static ClassHost& confirmAddress(MainWindow& window)
    {
        window.findChild<QSpinBox*>("classPort")->setValue(test::freePort());
        window.findChild<QPushButton*>("openClassNow")->click();
        return *window.teaching().classHost();
    }
    static ClassHost& continueClass(MainWindow& window)
    {
        window.findChild<QPushButton*>("backToOwnClass")->click();
        return confirmAddress(window);
    }
    /// Waits until the talk of a continued class has returned to its slide.
    static Presenter* waitForSlide(MainWindow& window)
    {
        const auto isBack = [&] {
            auto* stage = window.teaching().stage();
            return stage && (stage->presenter().talkPage() || stage->presenter().isAtScriptedScene());
        };
        return test::waitFor(isBack) ? &window.teaching().stage()->presenter() : nullptr;
    }

    /// Runs in the child process: does some work, and gets the signal as soon as that is confirmed.
    static void workUntilSignal(const QString& holder, int signalNumber)
    {
        std::signal(signalNumber, SIG_DFL);
        quitOnSignals();
        const auto end = [signalNumber] {
            qInfo("work is done");
            std::raise(signalNumber);
            QCoreApplication::exec();
        };
        if (holder == "window") {
            test::DraftingWindow designer;
            QVERIFY(designer.open() && designer.edit(1, false));
            QVERIFY(test::waitFor([] { return !draftNames().isEmpty(); }));
            designer.editor.replaceText(designer.editor.text() + "# just typed\n");
            return end();
        }
        test::VotingRoom room("1");
        QVERIFY(room.letAudienceIn());
        const auto machine = makeMachineHost();
        const Endpoint server{"127.0.0.1", room.host().address().port};
        if (holder == "class") {
            bool hasSeat = false;
            const auto transport = test::makeHostTransport(machine->host(), server);
            const auto call = transport.post(classroom::joinPath, R"({"name":"Anna"})",
                [&](const auto& response) { hasSeat = response && response->status == 200; });
            QVERIFY(test::waitFor([&] { return hasSeat; }));
            return end();
        }
        QVERIFY(room.advanceToVote());
        test::VotingPhone phone(machine->host(), server, 1);
        phone.send({room.host().roster().audience().openQuestion()->key(), "1"});
        QVERIFY(test::waitFor([&] { return phone.ballot().answer == "1"; }));
        end();
    }

    static void verifyTerminalSurvives(int signalNumber)
    {
        const auto folder = dataPath("cluster");
        QVERIFY(convert::writeCluster(makeMachineHost()->host().disk(), folder.toStdString(),
            convert::buildCluster({.prometheus = 1, .alertmanagers = 1, .targets = 1})));
        const QStringList arguments{"run", folder, "--runtime=simulated"};
        test::PseudoTerminal first(arguments);
        QVERIFY2(first.waitFor("halab>") && first.enter("add alertmanager", "Added"), first.output().constData());
        ::kill(pid_t(first.process().processId()), signalNumber);
        QVERIFY(first.process().waitForFinished(test::hangLimit));
        test::PseudoTerminal second(arguments);
        QVERIFY2(second.waitFor("has unsaved changes") && second.waitFor("halab>") &&
                second.enter("draft restore", "is restored") && second.enter("save", "Saved to"),
            second.output().constData());
        const auto saved = makeMachineHost()->host().disk().read(folder.toStdString() + "/lab.yaml");
        QVERIFY(saved.value().contains("alertmanager-2") && draftNames().isEmpty());
    }

    /// Leaves the class and the settings of release 1.6 behind, with one student and three phones.
    static void storeOldClass()
    {
        QSettings settings;
        settings.setValue("teaching/address", "127.0.0.1");
        settings.setValue("teaching/port", 7431);
        settings.sync();
        QVERIFY(QFile::copy(samplePath("open-class.json"), QFileInfo(settings.fileName()).path() + "/open-class.json"));
    }

private Q_SLOTS:
    static void init()
    {
        test::LabWindow::useOwnSettings();
        test::LabWindow::offersInterruptedClasses = true;
        QFile::remove(dataPath("halab/drafts"));
        for (const char* folder : {"halab/drafts", "cluster"})
            QDir(dataPath(folder)).removeRecursively();
    }
    static void cleanupTestCase()
    {
        init();
        test::LabWindow::offersInterruptedClasses = false;
    }

    static void survivesSignal_data()
    {
        QTest::addColumn<QString>("holder");
        QTest::addColumn<int>("signalNumber");
        for (const char* holder : {"window", "terminal", "class", "votes"})
            for (const auto& [name, number] :
                {std::pair("TERM", SIGTERM), {"INT", SIGINT}, {"HUP", SIGHUP}, {"KILL", SIGKILL}})
                if (test::isRowSampled())
                    QTest::addRow("%s-%s", holder, name) << holder << number;
    }
    static void survivesSignal()
    {
        QFETCH(const QString, holder);
        QFETCH(const int, signalNumber);
        if (holder == "terminal")
            return verifyTerminalSurvives(signalNumber);
        if (qEnvironmentVariableIsSet("HALAB_PARENT_DATA")) {
            const auto ownData = qgetenv("XDG_DATA_HOME");
            qputenv("XDG_DATA_HOME", qgetenv("HALAB_PARENT_DATA"));
            workUntilSignal(holder, signalNumber);
            qputenv("XDG_DATA_HOME", ownData);
            return;
        }
        const auto child = test::run("env",
            {"HALAB_PARENT_DATA=" + dataPath({}), "TMPDIR=" + dataPath({}), QCoreApplication::applicationFilePath(),
                "drafts", QString("survivesSignal:") + QTest::currentDataTag()},
            test::waitTimeoutMs);
        QVERIFY2(child.out.contains("work is done") && child.code == (signalNumber == SIGKILL ? SIGKILL : 0),
            child.out.constData());
        if (holder == "window") {
            test::DraftingWindow designer;
            QVERIFY(designer.restore() && designer.content().startsWith("edit-1"));
            QVERIFY(signalNumber == SIGKILL || designer.content().contains("just typed"));
            return;
        }
        test::LabWindow lab;
        QVERIFY2(stripText(lab.window()).contains(holder == "class" ? "Students: 1." : "Phones: 1. Votes: 1."),
            qPrintable(stripText(lab.window())));
        const auto& roster = continueClass(lab.window()).roster();
        if (holder == "class") {
            QCOMPARE(roster.seats().at(1).name, "Anna");
            return;
        }
        const auto* presenter = waitForSlide(lab.window());
        QVERIFY(presenter && presenter->isVoteOpen());
        QCOMPARE(roster.audience().ballotFor(std::string(16, 'a') + '1').answer, "1");
    }

    static void returnsToSlide_data()
    {
        QTest::addColumn<QString>("talk");
        QTest::addColumn<int>("presses");
        for (const int presses : test::sampleOf(std::array{2, 0, 7, 12, 19, 26}))
            QTest::addRow("hour-%d", presses) << "hour" << presses;
        for (int presses = 0; presses < qEnvironmentVariableIntValue("HALAB_CASES"); ++presses)
            QTest::addRow("each-%d", presses) << "hour" << presses;
        for (const int presses : test::sampleOf(std::array{4, 1, 8}))
            QTest::addRow("2-%d", presses) << "2" << presses;
    }
    static void returnsToSlide()
    {
        QFETCH(const QString, talk);
        QFETCH(const int, presses);
        SceneFrame before;
        RevealedVotes revealed;
        {
            test::VotingRoom room(talk.toStdString());
            QVERIFY(room.letAudienceIn() && room.host().roster().join({.name = "Anna"}, room.host().now()));
            for (int i = 0; i < presses; ++i) {
                if (room.presenter().isVoteOpen()) {
                    auto& audience = room.host().roster().audience();
                    audience.cast(std::string(16, 'a'), {audience.openQuestion()->key(), "0"});
                }
                QVERIFY(room.advance());
            }
            QVERIFY(QSignalSpy(&room.host(), &ClassHost::changed).wait(test::waitTimeoutMs));
            before = *room.presenter().shown();
            revealed = room.presenter().talkPage() ? RevealedVotes() : room.presenter().revealedVotes();
        }
        test::LabWindow lab;
        continueClass(lab.window());
        const auto* presenter = waitForSlide(lab.window());
        QVERIFY(presenter);
        const auto& after = *presenter->shown();
        QCOMPARE(after.scene.headline + after.scene.caption, before.scene.headline + before.scene.caption);
        QCOMPARE(after.votes, before.votes);
        QCOMPARE(presenter->revealedVotes(), revealed);
    }

    static void continuesClassOfRelease16()
    {
        storeOldClass();
        test::LabWindow lab;
        QVERIFY(stripText(lab.window()).endsWith("Students: 1. Phones: 3. Votes: 3."));
        lab.window().findChild<QPushButton*>("backToOwnClass")->click();
        QCOMPARE(lab.window().findChild<QSpinBox*>("classPort")->value(), 7431);
        auto& host = confirmAddress(lab.window());
        const auto& roster = host.roster();
        QCOMPARE(roster.seats().at(1).name, "Zoë");
        QCOMPARE(roster.seats().at(1).results.at("silence-sync").progress.points, 90);
        QCOMPARE(roster.ticketOf(1), "1816a96be4ae546430dab68a5b09c3c3");
        QVERIFY(lab.window().teaching().page()->status().contains("phones: 3"));
        const QMap<QString, int> votes{{"A Prometheus server passed it on", 1}, {"alertmanager-2 sent it directly", 2}};
        QMap<QString, int> reported;
        const auto report = classReportOf(roster, host.lessons());
        for (const auto& answer : report.polls.at(0).answers)
            if (answer.votes > 0)
                reported[answer.text] = answer.votes;
        QCOMPARE(reported, votes);
        QMap<QString, int> counted;
        for (const auto& step : host.lesson().steps)
            for (const auto& question : step.questions)
                for (const auto& row : countAnswers(roster, question))
                    if (row.studentCount > 0)
                        counted[row.answer] += row.studentCount;
        QCOMPARE(counted, votes);
    }

    static void restoresClusterOfRelease16()
    {
        QVERIFY(QDir().mkpath(dataPath("halab/drafts")));
        QVERIFY(QFile::copy(samplePath("cluster.draft"), dataPath("halab/drafts/old.draft")));
        test::DraftingWindow designer;
        QVERIFY(designer.restore() && designer.content().startsWith("edit-11"));
        QCOMPARE(designer.lab.page().snapshot()->nodes.size(), 4U);
        for (const int number : {2, 5, 8, 10, 12, 13, 14, 15})
            QVERIFY(designer.editor.text().contains(QString("# edit-%1\n").arg(number)));
    }

    static void keepsOldClassBesideNewOnes()
    {
        QFile sample(samplePath("open-class.json"));
        QVERIFY(sample.open(QIODevice::ReadOnly));
        const auto json = sample.readAll().replace(R"("at":17)", R"("at":16)"); // three years earlier
        QVERIFY(DraftFile(DraftFile::Kind::Class).write(makeClassRecord(json.toStdString(), {})));
        test::LabWindow first;
        first.window().teaching().openClass();
        first.window().findChild<QPushButton*>("newClass")->click();
        auto& host = confirmAddress(first.window());
        QVERIFY(host.roster().join({.name = "Ben"}, host.now()));
        QVERIFY(test::waitFor([] { return draftNames().size() == 2; }));
        {
            test::LabWindow second;
            second.window().teaching().openClass();
            second.window().findChild<QPushButton*>("newClass")->click();
            confirmAddress(second.window()).close();
        }
        QCOMPARE(draftNames().size(), 2);
        host.close();
        QCOMPARE(draftNames().size(), 1);
        QCOMPARE(InterruptedClass::find().value().saved.seats.at(0).first.name, "Zoë");
    }

    static void reportsUnwritableDrafts()
    {
        QVERIFY(QDir().mkpath(dataPath("halab")));
        QVERIFY(QFile(dataPath("halab/drafts")).open(QIODevice::WriteOnly)); // also stops root
        test::DraftingWindow designer;
        QVERIFY(designer.open() && designer.edit(1, false));
        QVERIFY(test::waitFor([&] { return designer.drafts.text().contains("could not write a draft"); }));
        auto& window = designer.lab.window();
        window.teaching().openClass();
        auto& host = confirmAddress(window);
        QVERIFY(host.roster().join({.name = "Ben"}, host.now()));
        QVERIFY(test::waitFor([&] { return window.findChild<QMessageBox*>() != nullptr; }));
        QVERIFY(window.findChild<QMessageBox*>()->text().contains("could not write a draft of the class"));
    }
};

HALAB_REAL_TIME_TEST(DraftsTest, "drafts")
#include "drafts_test.moc"
