// Tests classes that use a teacher's custom lab, two students sharing a machine, and the warnings shown to the teacher.

#include "app/lab_window.h"
#include "base/compression.h"
#include "classroom/class_client.h"
#include "common/labs/user_labs.h"
#include "gui/learn/course/lab_list.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/class_documents.h"
#include "gui/teach/classroom/class_draft.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/class_lab_package.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/plan/now_and_next.h"
#include "gui/teach/classroom/student/class_strip.h"
#include "gui/teach/classroom/student/student_session.h"
#include "gui/teach/classroom/web_build_notice.h"
#include "lab/loading/lab_bundle.h"
#include "support/incidents.h"
#include "support/real_time.h"
#include "support/teachers_lab.h"

#include <QDialog>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>
#include <QScopedValueRollback>
#include <QSpinBox>
#include <QTemporaryDir>

#include <memory>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;
using test::LabWindow;
using test::Student;

class ClassLabsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;

    QString customLabFolder() const { return m_folder->filePath(QStringLiteral("pager")); }

    static void press(Student& user, const char* name)
    {
        QVERIFY2(user.waitFor([&] { return user.find(QLatin1String(name)) != nullptr; }), name);
        user.click(user.find(QLatin1String(name)));
    }

    static QString labelText(Student& user, const char* name)
    {
        const auto* label = user.find<WrapLabel>(QLatin1String(name));
        return label ? label->text() : QString();
    }

    /// Enters a free port in the "open class" dialog, which must be showing, and confirms it.
    static void confirmOpenClassDialog(Student& teacher)
    {
        ClassHost probe;
        QVERIFY(probe.open({IpAddress::v4(127, 0, 0, 1), 0}, {}, {}));
        QVERIFY(teacher.find(QStringLiteral("classPort")));
        teacher.find<QSpinBox>(QStringLiteral("classPort"))->setValue(probe.address().port);
        probe.close();
        press(teacher, "openClassNow");
    }

    static void join(LabWindow& lab, const ClassHost& desk, const char* name)
    {
        lab.window().teaching().studentSession()->join(
            {.host = "127.0.0.1", .port = desk.address().port}, QLatin1String(name));
    }

    /// Waits for `step`, answers its question (which has the same ID) with `value`, and waits for `nextStep`.
    static void answerStep(LabWindow& lab, const char* step, const char* value, const char* nextStep)
    {
        Student student(lab.window());
        QVERIFY2(student.hurriesTo(QLatin1String(step)), student.story());
        lab.window().controller().answerQuestion(QLatin1String(step), QLatin1String(value));
        QVERIFY2(student.hurriesTo(QLatin1String(nextStep)), student.story());
    }

    static void writeFile(const QString& path, const std::string& bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(QByteArray::fromStdString(bytes)) >= 0);
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(test::writeTeachersLab(customLabFolder()));
        QCOMPARE(readLabInfo(customLabFolder()).error, QString());
    }
    void cleanup() { QSettings().clear(); }

    void customLabWorksLikeBuiltInExercise()
    {
        LabWindow teacherWindow, studentWindow;
        Student teacher(teacherWindow.window()), student(studentWindow.window());
        teacherWindow.window().openFolder(customLabFolder(), {});
        press(teacher, "open");
        teacherWindow.window().teaching().openClass();
        confirmOpenClassDialog(teacher);
        auto& desk = *teacherWindow.window().teaching().classHost();
        const auto& page = *teacherWindow.window().teaching().page();
        const auto seatView = [&](Duration timeOffset = {}) {
            return seatViewOf(
                desk.roster().seats().at(1), desk.roster().task(), desk.lessons(), desk.now() + timeOffset);
        };
        // the student's machine would not have the teacher's consent stored
        QSettings().remove(QStringLiteral("agreed"));
        join(studentWindow, desk, "Anna");
        QVERIFY(student.waitFor([&] { return student.find(QStringLiteral("openingDialog")) != nullptr; }));
        student.find<QDialog>(QStringLiteral("openingDialog"))->reject();
        QVERIFY(student.waitFor([&] { return seatView(1min).title == u"has not agreed to open it"; }));
        press(student, "openTask");
        press(student, "open");
        const auto folder = QString::fromStdString(studentWindow.window().controller().options().labFolder);
        QVERIFY(folder != customLabFolder() && QFileInfo::exists(folder + QStringLiteral("/am.yml")));
        QVERIFY(!QFileInfo::exists(folder + QStringLiteral("/notes.md")));
        QVERIFY(studentWindow.window().controller().options().reach == Reach::Lab);
        answerStep(studentWindow, "who", "team", "when");
        desk.roster().send({1}, {.kind = classroom::TeacherCommand::Kind::Hint, .text = "At night, too.", .task = {}});
        QVERIFY(seatView().recentActivity.contains(QStringLiteral("You sent a hint: At night, too.")));
        const auto* strip = studentWindow.window().findChild<ClassStrip*>();
        QVERIFY(student.waitFor([&] { return strip->message().contains(u"At night"); }));
        answerStep(studentWindow, "when", "always", "finished");

        // The student moves on to the built-in exercise that has the same ID.
        studentWindow.open(QStringLiteral("silence-sync"));
        QVERIFY(strip->message().isEmpty());
        QVERIFY(student.waitFor([&] { return desk.roster().seats().at(1).progress.lab == "silence-sync"; }));
        QVERIFY(seatView().state == SeatView::State::Done && seatView().points == 100);
        QVERIFY(student.waitFor([&] { return page.status().contains(u"1 done"); }));
        QCOMPARE(countAnswers(desk.roster(), desk.lesson().steps[0].questions[0]).front().studentCount, 1);
        const auto passed = certificatesOf(desk.roster(), desk.lessons()).front().exercises.front();
        QVERIFY(passed.title == u"Our pager" && passed.isPassed);

        QVERIFY(!teacher.find(QStringLiteral("sendAgain")));
        QVERIFY(
            test::writeTeachersLab(customLabFolder(), test::teachersLabYaml().replace("Our pager", "Our new pager")));
        teacherWindow.window().teaching().openClass(); // returns to the open class
        QVERIFY(teacher.waitFor([&] { return teacher.find(QStringLiteral("sendAgain")) != nullptr; }));
        teacherWindow.pictures(QStringLiteral("class-own-lab"));
        press(teacher, "sendAgain");
        press(teacher, "yes");
        press(student, "open"); // a changed lab needs consent again
        QVERIFY(
            student.waitFor([&] { return student.snapshot() && student.snapshot()->guide.title == "Our new pager"; }));
        QVERIFY(seatView().isDone && !desk.hasLabChanged());
    }

    /// The teacher sees a student's earlier points while the student's lab is still starting. A lab is in that state
    /// after a page reload, or when a link is opened and the exercise has not caught up yet.
    void showsEarlierPointsWhileLabStarts_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<int>("step");
        QTest::addColumn<int>("shownPoints");
        QTest::newRow("nothing is open") << "" << -1 << 45;
        QTest::newRow("it is starting") << "a" << -1 << 45;
        QTest::newRow("it was begun again") << "a" << 0 << 0;
        QTest::newRow("another exercise") << "b" << -1 << 0;
    }
    void showsEarlierPointsWhileLabStarts()
    {
        QFETCH(const QString, lab);
        QFETCH(const int, step);
        classroom::Seat seat;
        seat.results["a"].progress = {.lab = "a", .step = 1, .stepCount = 4, .points = 45};
        seat.progress = {.lab = lab.toStdString(), .step = step, .stepCount = 4};
        QTEST(seatViewOf(seat, {.lab = "a"}, LessonCache(), zeroTime).points, "shownPoints");
    }

    /// A student receives and opens a lab that the student's installation lacks. Covers a built-in lab, and a lab from
    /// the teacher's custom labs folder.
    void sendsLabsThatStudentLacks()
    {
        QVERIFY(test::writeTeachersLab(userLabsFolder() + QStringLiteral("/night")));
        LabWindow teacherWindow, studentWindow({1440, 900}, m_folder->path());
        Student teacher(teacherWindow.window()), student(studentWindow.window());
        auto& teaching = teacherWindow.window().teaching();
        teacherWindow.window().openLab(QStringLiteral("watchdog"), {});
        teaching.openClass();
        confirmOpenClassDialog(teacher);
        const auto& seats = teaching.classHost()->roster().seats();
        const auto worksOn = [&](const char* lab) {
            press(student, "open");
            return student.waitFor([&] { return seats.at(1).progress.lab == lab; });
        };
        join(studentWindow, *teaching.classHost(), "Anna");
        QVERIFY(worksOn("watchdog"));
        teaching.beginExercise(*teacherWindow.window().labOpener().list().find(QStringLiteral("own.night")));
        QVERIFY(worksOn("own.night"));
        QCOMPARE(studentWindow.window().labOpener().openLabId(), QStringLiteral("class.own.night"));
    }

    void dayPlanShowsCurrentLabTitle()
    {
        const auto folder = userLabsFolder() + QStringLiteral("/night");
        QVERIFY(test::writeTeachersLab(folder));
        DayPlan plan;
        plan.add({.lab = QStringLiteral("watchdog"), .minutes = 10});
        plan.add({.lab = QStringLiteral("own.night"), .minutes = 10});
        plan.save();
        LabWindow teacherWindow;
        Student teacher(teacherWindow.window());
        auto& teaching = teacherWindow.window().teaching();
        teaching.openClass();
        confirmOpenClassDialog(teacher);
        const auto next = [&] { return nowAndNext(*teaching.classHost(), QDateTime::currentDateTime()).next; };
        QVERIFY2(next().startsWith(u"Next: Our pager"), qPrintable(next()));
        QVERIFY(test::writeTeachersLab(folder, test::teachersLabYaml().replace("Our pager", "Our new pager")));
        teacherWindow.window().labOpener().list().refresh();
        QVERIFY2(next().startsWith(u"Next: Our new pager"), qPrintable(next()));
    }

    void reportsUnsendableLabsAndRemovesSecrets_data()
    {
        QTest::addColumn<QByteArray>("runtimes");
        QTest::addColumn<QByteArray>("extraConfig");
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<bool>("isPossible");
        const auto addRow = [](const char* name, const QByteArray& extraConfig, const char* expectedMessage,
                                bool canBeSent = true, const char* runtimes = "simulated") {
            QTest::newRow(name) << QByteArray(runtimes) << extraConfig << expectedMessage << canBeSent;
        };
        addRow("sockets", {}, "real sockets", false, "loopback");
        addRow("programs", {}, "real sockets or programs", false, "binaries");
        addRow("a mistake", {}, "unknown runtime", false, "nowhere");
        addRow("a password", "global: {smtp_auth_password: hunter2}\n", "");
        addRow("in a comment", "\n# routing_key: 'hunter2'\n", "");
        addRow("in an address", "# http://me:hunter2@webhook:8080/\n", "");
        addRow("an address", "global: {slack_api_url: 'https://hooks.chat.example/T0/hunter2'}\n", "");
        addRow("the file of one", "global: {smtp_auth_password_file: /run/password}\n", "");
        addRow("a node of the lab", "global: {slack_api_url: 'http://webhook:8080/webhook/slack'}\n", "");
    }
    void reportsUnsendableLabsAndRemovesSecrets()
    {
        QFETCH(QByteArray, runtimes);
        QFETCH(QByteArray, extraConfig);
        QFETCH(QString, expectedText);
        QVERIFY(test::writeTeachersLab(
            customLabFolder(), test::teachersLabYaml().replace("loopback, simulated", runtimes), extraConfig));
        const auto package = packLabForClass(customLabFolder());
        QVERIFY2(package.problem.contains(expectedText) && package.problem.isEmpty() == expectedText.isEmpty(),
            qPrintable(package.problem));
        const auto sent = lab::LabBundle::fromBytes(package.bytes);
        QTEST(sent.has_value(), "isPossible");
        QVERIFY(!sent || !sent->files().at("am.yml").contains("hunter2"));
    }

    void rejectsOversizedLab()
    {
        QByteArray files = "/etc/am.yml: am.yml";
        QRandomGenerator random(1);
        for (int i = 0; i < 12; ++i) {
            std::string text;
            while (text.size() < 200'000)
                text += QByteArray::number(random.generate64(), 36).toStdString() + "\n";
            writeFile(customLabFolder() + QStringLiteral("/%1.txt").arg(i), text);
            files += ", /" + QByteArray::number(i) + ": " + QByteArray::number(i) + ".txt";
        }
        QVERIFY(
            test::writeTeachersLab(customLabFolder(), test::teachersLabYaml().replace("/etc/am.yml: am.yml", files)));
        const auto package = packLabForClass(customLabFolder());
        QVERIFY2(package.bytes.empty() && package.problem.contains(u"at most 1024 KiB"), qPrintable(package.problem));
    }

    void allBuiltInLabsCanBeSent()
    {
        for (const auto& lab : readCourseInfo(LabWindow::labs()).labs())
            QCOMPARE(packLabForClass(lab.folder).problem, QString());
    }

    /// The teacher hears that a lab cannot be sent before the class opens. The class page counts the students who
    /// have not opened the lab. The teacher can return to the class from the start page, even after a crash.
    void showsTeacherWarningsAndClassStatus()
    {
        // A secret that is also the name of a label cannot be removed.
        QVERIFY(test::writeTeachersLab(customLabFolder(), test::teachersLabYaml(),
            "global: {smtp_auth_password: xQ7hushZ1}\ninhibit_rules: [{source_match: {xQ7hushZ1: a}}]\n"));
        const QString draftsFolder = qEnvironmentVariable("XDG_DATA_HOME") + "/halab/drafts/";
        SocketAddress address;
        {
            LabWindow teacherWindow, studentWindow({390, 844});
            Student teacher(teacherWindow.window()), student(studentWindow.window());
            teacherWindow.window().openFolder(customLabFolder(), {});
            press(teacher, "open");
            teacherWindow.window().teaching().openClass();
            QVERIFY(teacher.find(QStringLiteral("withoutSending")));
            test::saveScreenshot(
                *teacher.find(QStringLiteral("withoutSending"))->window(), QStringLiteral("class-secret"));
            press(teacher, "withoutSending");
            confirmOpenClassDialog(teacher);
            auto& desk = *teacherWindow.window().teaching().classHost();
            QVERIFY(desk.roster().task().labDigest.empty());
            join(studentWindow, desk, "Maximiliane von Hohenstein");
            const auto idleClient = desk.roster().join({.name = "Idle"}, desk.now());
            const auto& page = *teacherWindow.window().teaching().page();
            QVERIFY(student.waitFor([&] {
                (void)desk.roster().report({.ticket = idleClient->ticket}, desk.now());
                return page.status().contains(u"not opened: 2");
            }));
            teacherWindow.picture(QStringLiteral("class-not-opened"));
            desk.roster().watch(2);
            QVERIFY(student.waitFor(
                [&] { return labelText(student, "classNotice").startsWith(u"Your teacher is looking"); }));
            QVERIFY(labelText(student, "classNotice").contains(u"You do not have this exercise"));
            studentWindow.window().setMinimumSize(0, 0);
            studentWindow.window().resize(390, 844);
            studentWindow.pictures(QStringLiteral("class-phone"));
            QVERIFY(student.find(QStringLiteral("classNotice"))->y() >
                student.find(QStringLiteral("classState"))->geometry().bottom());

            QVERIFY(!teacher.find(QStringLiteral("backToOwnClass")));
            teacherWindow.window().goHome();
            teacherWindow.window().goHome();
            QVERIFY(labelText(teacher, "deskState").startsWith(u"Your class is open"));
            teacherWindow.picture(QStringLiteral("class-open-at-home"));
            QVERIFY2(!InterruptedClass::find(), "a second window takes no running class for one that has crashed");
            press(teacher, "backToOwnClass");
            QVERIFY(page.isVisible());
            address = desk.address();
            QVERIFY(test::waitFor([&] { return QDir(draftsFolder).entryList({"*.class-draft"}).size() == 1; }));
            const auto draft = draftsFolder + QDir(draftsFolder).entryList({"*.class-draft"}).first();
            QVERIFY(QFile::copy(draft, draftsFolder + "interrupted.class-draft"));
            desk.close();
            QVERIFY(student.waitFor([&] { return labelText(student, "classNotice").contains(u"Keep working"); }));
        }
        const QScopedValueRollback offers(LabWindow::offersInterruptedClasses, true);
        LabWindow teacherWindow;
        Student teacher(teacherWindow.window());
        QVERIFY(labelText(teacher, "deskState").contains(u"was interrupted"));
        teacherWindow.pictures(QStringLiteral("class-interrupted"));
        press(teacher, "backToOwnClass");
        press(teacher, "withoutSending");
        press(teacher, "openClassNow");
        const auto& desk = *teacherWindow.window().teaching().classHost();
        QVERIFY(desk.address() == address && desk.roster().seats().size() == 2);
        QCOMPARE(desk.lesson().title, QStringLiteral("Our pager"));
    }

    /// A second student on the same machine gets a separate entry in the class roster and does not inherit the first
    /// student's points. The two windows share their settings, as two browser tabs do.
    void separatesSeatsAndPointsOnSharedMachine()
    {
        ClassHost desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {.lab = "own.shared", .isTeachersOwnLab = true},
            customLabFolder().toStdString(), packLabForClass(customLabFolder()).bytes));
        const auto& seats = desk.roster().seats();
        LabWindow annaWindow;
        Student anna(annaWindow.window());
        join(annaWindow, desk, "Anna");
        press(anna, "open");
        answerStep(annaWindow, "who", "team", "when");

        LabWindow benWindow;
        Student ben(benWindow.window());
        const auto id = LabList::classLabId(QStringLiteral("own.shared"));
        // Creating a window blocks the thread that Anna reports on, and a seat that has been silent can be taken over.
        const auto createdAt = desk.now();
        const auto reportedAgainAt = createdAt + classroom::ClassClient::reportInterval; // after its first painting
        QVERIFY(ben.waitFor([&] { return seats.at(1).lastContactAt > reportedAgainAt; }));
        benWindow.window().teaching().joinClass(QString::fromStdString(desk.address().toString()));
        QVERIFY2(!ben.find(QStringLiteral("joinClass")), "one way back, not two");
        QVERIFY(ben.waitFor([&] { return labelText(ben, "classNotice").contains(u"in use in another tab"); }));
        benWindow.window().labOpener().resume(id);
        QVERIFY2(ben.hurriesTo(QStringLiteral("when")), ben.story()); // with Anna's points
        benWindow.picture(QStringLiteral("class-seat-in-use"));
        press(ben, "otherSeat");
        ben.find<QLineEdit>(QStringLiteral("classNameOfMine"))->setText(QStringLiteral("Ben"));
        press(ben, "joinNow");
        QVERIFY2(ben.waitFor([&] { return seats.contains(2) && seats.at(2).progress.step == 0; }), ben.story());
        const QSignalSpy reopened(benWindow.window().teaching().studentSession(), &StudentSession::openTaskRequested);
        benWindow.window().labOpener().resume(id); // "Continue" on the start page
        QVERIFY2(ben.waitFor([&] { return !reopened.isEmpty() && ben.step() == u"who"; }), ben.story());
        QCOMPARE(seats.at(2).results.at("own.shared").progress.points, 0);
        QVERIFY(seats.at(1).name == "Anna" && seats.at(1).progress.points == 40);
        QVERIFY(annaWindow.window().teaching().studentSession()->isInClass());
    }

    static void everybodyGetsTheTeachersIncident()
    {
        const auto number = test::incidentWith("gossip-blocked");
        LabWindow teacherWindow;
        Student teacher(teacherWindow.window());
        teacherWindow.window().labOpener().open(QStringLiteral("on-call"), {.seed = number});
        QVERIFY(teacher.waitFor([&] { return teacherWindow.page().snapshot() != nullptr; }));
        teacherWindow.window().teaching().openClass();
        confirmOpenClassDialog(teacher);
        auto& desk = *teacherWindow.window().findChild<ClassHost*>();
        QCOMPARE(desk.roster().task().incident, number);
        QVERIFY(labelText(teacher, "incidentCause").startsWith(u"A firewall blocked the gossip port"));
        QVERIFY(desk.lesson().steps.front().hints.last().startsWith(u"A firewall is at work"));

        LabWindow annaWindow;
        Student anna(annaWindow.window());
        join(annaWindow, desk, "Anna"); // a lab of HA Lab opens without a question
        const auto& seats = desk.roster().seats();
        const auto isInClassIncident = [&] {
            return seats.contains(1) && seats.at(1).progress.lab == desk.roster().task().lab &&
                annaWindow.page().snapshot() && annaWindow.page().snapshot()->seed == desk.roster().task().incident;
        };
        QVERIFY2(anna.waitFor(isInClassIncident), anna.story());
        teacherWindow.picture(QStringLiteral("class-incident"));

        annaWindow.window().labOpener().open(QStringLiteral("on-call"), {.seed = number + 1});
        QVERIFY(anna.waitFor([&] { return seats.at(1).progress.lab == "on-call." + std::to_string(number + 1); }));
        teacherWindow.window().teaching().beginExercise(*teacherWindow.window().labOpener().list().find("on-call"));
        QVERIFY(desk.roster().task().incident != number);
        QVERIFY2(anna.waitFor(isInClassIncident), anna.story());
    }

    void loadsSeatSavedByOlderVersion()
    {
        QSettings settings;
        settings.setValue(QStringLiteral("class/place"), QStringLiteral("127.0.0.1:1"));
        settings.setValue(QStringLiteral("class/name"), QStringLiteral("Anna"));
        settings.setValue(QStringLiteral("class/ticket"), QStringLiteral("t"));
        settings.setValue(QStringLiteral("class/labs"), QStringList{QStringLiteral("watchdog")});
        settings.setValue(QStringLiteral("class/since"), QDateTime::currentDateTime());
        const auto seat = SavedSeat::load();
        QVERIFY(seat.ticket == u"t" && seat.labs.contains(QStringLiteral("watchdog")) && !seat.sharesMachine());
        QVERIFY(SavedSeat::findOrCreate(seat.address, QStringLiteral("Ben")).ticket.isEmpty());
    }

    void validatesAndStoresWebAppFolder()
    {
        const auto folder = m_folder->path();
        WebBuildNotice notice;
        notice.resize(440, 120);
        const auto checkFolder = [&] {
            notice.setFolder(folder);
            return notice.isVisible() ? notice.findChild<WrapLabel*>()->text() : QString();
        };
        QVERIFY(checkFolder().contains(u"has no index.html"));
        writeFile(folder + QStringLiteral("/index.html"), "<title>Our team</title>");
        QVERIFY(checkFolder().contains(u"is not HA Lab"));
        writeFile(folder + QStringLiteral("/index.html"), "'halab.0a.wasm.gz', 'halab.1b.data.gz'");
        writeFile(folder + QStringLiteral("/halab.0a.wasm.gz"), gzip("program"));
        QVERIFY(checkFolder().contains(u"halab.1b.data.gz is missing or damaged"));
        const auto completeData = gzip("labs and fonts");
        writeFile(folder + QStringLiteral("/halab.1b.data.gz"), completeData.substr(0, completeData.size() - 3));
        QVERIFY(checkFolder().contains(u"halab.1b.data.gz is missing or damaged"));
        QVERIFY(!QSettings().contains(QStringLiteral("pageFolder")));
        writeFile(folder + QStringLiteral("/halab.1b.data.gz"), completeData);
        QCOMPARE(checkFolder(), QString());
        QCOMPARE(QSettings().value(QStringLiteral("pageFolder")).toString(), folder);
        ClassHost desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {}, {}) && desk.servesWebApp());
    }

    void presentedLabSavesNoProgress()
    {
        LabWindow lab;
        Student teacher(lab.window());
        lab.window().openFolder(customLabFolder(), {});
        press(teacher, "open");
        QVERIFY2(teacher.hurriesTo(QStringLiteral("who")), teacher.story());
        lab.window().teaching().present();
        lab.window().teaching().endPresentation();
        lab.window().controller().setPaused(false);
        QVERIFY2(teacher.getsSolvedUpTo(QStringLiteral("finished")), teacher.story());
        QVERIFY(!LabProgress::load(lab.window().labOpener().openLabId()).finished);
    }
};

HALAB_REAL_TIME_TEST(ClassLabsTest, "class_labs")
#include "class_labs_test.moc"
