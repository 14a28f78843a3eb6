// Tests classes that use a teacher's custom lab, two students sharing a machine, and the warnings shown to the teacher.

#include "app/lab_window.h"
#include "base/compression.h"
#include "common/own_labs.h"
#include "gui/learn/course/lab_list.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/class_copy.h"
#include "gui/teach/classroom/class_desk.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/class_papers.h"
#include "gui/teach/classroom/class_seat.h"
#include "gui/teach/classroom/class_strip.h"
#include "gui/teach/classroom/lab_parcel.h"
#include "gui/teach/classroom/now_and_next.h"
#include "gui/teach/classroom/page_notice.h"
#include "gui/teach/present/moment_texts.h"
#include "gui/teach/present/question_view.h"
#include "support/real_time.h"
#include "support/teachers_lab.h"

#include <QDialog>
#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>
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

    QString pager() const { return m_folder->filePath(QStringLiteral("pager")); }

    static void press(Student& person, const char* name)
    {
        QVERIFY2(person.waitFor([&] { return person.find(QLatin1String(name)) != nullptr; }), name);
        person.click(person.find(QLatin1String(name)));
    }

    static QString textOf(Student& person, const char* name)
    {
        const auto* label = person.find<WrapLabel>(QLatin1String(name));
        return label ? label->text() : QString();
    }

    /// Enters a free port in the "open class" dialog, which must be showing, and confirms it.
    static void openClass(Student& teacher)
    {
        ClassDesk probe;
        QVERIFY(probe.open({IpAddress::v4(127, 0, 0, 1), 0}, {}, {}));
        QVERIFY(teacher.find(QStringLiteral("classPort")));
        teacher.find<QSpinBox>(QStringLiteral("classPort"))->setValue(probe.address().port);
        probe.close();
        press(teacher, "openClassNow");
    }

    static void join(LabWindow& lab, const ClassDesk& desk, const char* name)
    {
        lab.window().teaching().seat()->join({.host = "127.0.0.1", .port = desk.address().port}, QLatin1String(name));
    }

    /// Waits for `step`, answers its question (which has the same ID) with `value`, and waits for `nextStep`.
    static void answer(LabWindow& lab, const char* step, const char* value, const char* next)
    {
        Student student(lab.window());
        QVERIFY2(student.hurriesTo(QLatin1String(step)), student.story());
        lab.window().controller().answer(QLatin1String(step), QLatin1String(value));
        QVERIFY2(student.hurriesTo(QLatin1String(next)), student.story());
    }

    static void write(const QString& path, const std::string& bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(QByteArray::fromStdString(bytes)) >= 0);
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(test::writeTeachersLab(pager()));
        QCOMPARE(readLab(pager()).error, QString());
    }
    void cleanup() { QSettings().clear(); }

    void aTeachersLabIsAnExerciseLikeOurs()
    {
        LabWindow teachers, students;
        Student teacher(teachers.window()), student(students.window());
        teachers.window().openFolder(pager(), {});
        press(teacher, "open");
        teachers.window().teaching().openClass();
        openClass(teacher);
        auto& desk = *teachers.window().teaching().desk();
        const auto& page = *teachers.window().teaching().page();
        const auto view = [&](Duration later = {}) {
            return seatViewOf(desk.roster().seats().at(1), desk.roster().task(), desk.lessons(), desk.now() + later);
        };
        // the student's machine would not have the teacher's consent stored
        QSettings().remove(QStringLiteral("agreed"));
        join(students, desk, "Anna");
        QVERIFY(student.waitFor([&] { return student.find(QStringLiteral("openingDialog")) != nullptr; }));
        student.find<QDialog>(QStringLiteral("openingDialog"))->reject();
        QVERIFY(student.waitFor([&] { return view(1min).title == u"has not agreed to open it"; }));
        press(student, "openTask");
        press(student, "open");
        const auto folder = QString::fromStdString(students.window().controller().options().labFolder);
        QVERIFY(folder != pager() && QFileInfo::exists(folder + QStringLiteral("/am.yml")));
        QVERIFY(!QFileInfo::exists(folder + QStringLiteral("/notes.md")));
        QVERIFY(students.window().controller().options().reach == Reach::Lab);
        answer(students, "who", "team", "when");
        desk.roster().send({1}, {.kind = classroom::Order::Kind::Hint, .text = "At night, too.", .task = {}});
        QVERIFY(view().lately.contains(QStringLiteral("You sent a hint: At night, too.")));
        const auto* strip = students.window().findChild<ClassStrip*>();
        QVERIFY(student.waitFor([&] { return strip->message().contains(u"At night"); }));
        answer(students, "when", "always", "finished");

        // The student moves on to the built-in exercise that has the same ID.
        students.open(QStringLiteral("silence-sync"));
        QVERIFY(strip->message().isEmpty());
        QVERIFY(student.waitFor([&] { return desk.roster().seats().at(1).progress.lab == "silence-sync"; }));
        QVERIFY(view().state == SeatView::State::Done && view().points == 100);
        QVERIFY(student.waitFor([&] { return page.status().contains(u"1 done"); }));
        QCOMPARE(countAnswers(desk.roster(), desk.lesson().steps[0].questions[0]).front().seats, 1);
        const auto passed = certificatesOf(desk.roster(), desk.lessons()).front().exercises.front();
        QVERIFY(passed.title == u"Our pager" && passed.isPassed);

        QVERIFY(!teacher.find(QStringLiteral("sendAgain")));
        QVERIFY(test::writeTeachersLab(pager(), test::teachersLab().replace("Our pager", "Our new pager")));
        teachers.window().teaching().openClass(); // returns to the open class
        QVERIFY(teacher.waitFor([&] { return teacher.find(QStringLiteral("sendAgain")) != nullptr; }));
        teachers.pictures(QStringLiteral("class-own-lab"));
        press(teacher, "sendAgain");
        press(teacher, "yes");
        press(student, "open"); // a changed lab needs consent again
        QVERIFY(
            student.waitFor([&] { return student.snapshot() && student.snapshot()->guide.title == "Our new pager"; }));
        QVERIFY(view().isDone && !desk.hasLabChanged());
    }

    /// This happens after a reload, or when a link is opened and the exercise has not caught up yet.
    void aStartingLabHidesNoPoints_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<int>("step");
        QTest::addColumn<int>("shownPoints");
        QTest::newRow("nothing is open") << "" << -1 << 45;
        QTest::newRow("it is starting") << "a" << -1 << 45;
        QTest::newRow("it was begun again") << "a" << 0 << 0;
        QTest::newRow("another exercise") << "b" << -1 << 0;
    }
    void aStartingLabHidesNoPoints()
    {
        QFETCH(const QString, lab);
        QFETCH(const int, step);
        classroom::Seat seat;
        seat.results["a"].progress = {.lab = "a", .step = 1, .steps = 4, .points = 45};
        seat.progress = {.lab = lab.toStdString(), .step = step, .steps = 4};
        QTEST(seatViewOf(seat, {.lab = "a"}, Lessons(), zeroTime).points, "shownPoints");
    }

    /// Covers a built-in lab that the student's installation lacks, then one from the teacher's custom labs folder.
    void theClassSendsWhatIsListed()
    {
        QVERIFY(test::writeTeachersLab(ownLabsFolder() + QStringLiteral("/night")));
        LabWindow teachers, students({1440, 900}, m_folder->path());
        Student teacher(teachers.window()), student(students.window());
        auto& teaching = teachers.window().teaching();
        teachers.window().openLab(QStringLiteral("watchdog"), {});
        teaching.openClass();
        openClass(teacher);
        const auto& seats = teaching.desk()->roster().seats();
        const auto worksOn = [&](const char* lab) {
            press(student, "open");
            return student.waitFor([&] { return seats.at(1).progress.lab == lab; });
        };
        join(students, *teaching.desk(), "Anna");
        QVERIFY(worksOn("watchdog"));
        teaching.beginExercise(*teachers.window().labs().list().find(QStringLiteral("own.night")));
        QVERIFY(worksOn("own.night"));
        QCOMPARE(students.window().labs().openId(), QStringLiteral("class.own.night"));
    }

    void thePlanNamesALabByItsTitleOfNow()
    {
        const auto folder = ownLabsFolder() + QStringLiteral("/night");
        QVERIFY(test::writeTeachersLab(folder));
        DayPlan plan;
        plan.add({.lab = QStringLiteral("watchdog"), .minutes = 10});
        plan.add({.lab = QStringLiteral("own.night"), .minutes = 10});
        plan.save();
        LabWindow teachers;
        Student teacher(teachers.window());
        auto& teaching = teachers.window().teaching();
        teaching.openClass();
        openClass(teacher);
        const auto next = [&] { return nowAndNext(*teaching.desk(), QDateTime::currentDateTime()).next; };
        QVERIFY2(next().startsWith(u"Next: Our pager"), qPrintable(next()));
        QVERIFY(test::writeTeachersLab(folder, test::teachersLab().replace("Our pager", "Our new pager")));
        teachers.window().labs().list().refresh();
        QVERIFY2(next().startsWith(u"Next: Our new pager"), qPrintable(next()));
    }

    void whatCannotBeSent_data()
    {
        QTest::addColumn<QByteArray>("runtimes");
        QTest::addColumn<QByteArray>("more");
        QTest::addColumn<QString>("says");
        QTest::addColumn<bool>("isPossible");
        const auto row = [](const char* name, const QByteArray& more, const char* says, bool isPossible = true,
                             const char* runtimes = "simulated") {
            QTest::newRow(name) << QByteArray(runtimes) << more << says << isPossible;
        };
        row("sockets", {}, "real sockets", false, "loopback");
        row("programs", {}, "real sockets or programs", false, "binaries");
        row("a mistake", {}, "unknown runtime", false, "nowhere");
        row("a password", "global: {smtp_auth_password: hunter2}\n", "secret: am.yml:5");
        row("in a comment", "\n# routing_key: 'hunter2'\n", "secret: am.yml:6");
        row("in an address", "# http://me:hunter2@webhook:8080/\n", "secret");
        row("an address", "global: {slack_api_url: 'https://hooks.chat.example/T0/hunter2'}\n", "secret");
        row("the file of one", "global: {smtp_auth_password_file: /run/password}\n", "");
        row("a node of the lab", "global: {slack_api_url: 'http://webhook:8080/webhook/slack'}\n", "");
    }
    void whatCannotBeSent()
    {
        QFETCH(QByteArray, runtimes);
        QFETCH(QByteArray, more);
        QFETCH(QString, says);
        QVERIFY(test::writeTeachersLab(pager(), test::teachersLab().replace("loopback, simulated", runtimes), more));
        const auto parcel = parcelOf(pager());
        QVERIFY2(parcel.objection.contains(says) && parcel.objection.isEmpty() == says.isEmpty(),
            qPrintable(parcel.objection));
        QVERIFY(!parcel.objection.contains(u"hunter2"));
        QTEST(!parcel.bytes.empty(), "isPossible");
    }

    void aLargeLabIsNotSent()
    {
        QByteArray files = "/etc/am.yml: am.yml";
        QRandomGenerator chance(1);
        for (int i = 0; i < 12; ++i) {
            std::string text;
            while (text.size() < 200'000)
                text += QByteArray::number(chance.generate64(), 36).toStdString() + "\n";
            write(pager() + QStringLiteral("/%1.txt").arg(i), text);
            files += ", /" + QByteArray::number(i) + ": " + QByteArray::number(i) + ".txt";
        }
        QVERIFY(test::writeTeachersLab(pager(), test::teachersLab().replace("/etc/am.yml: am.yml", files)));
        const auto parcel = parcelOf(pager());
        QVERIFY2(parcel.bytes.empty() && parcel.objection.contains(u"at most 1024 KiB"), qPrintable(parcel.objection));
    }

    void allOurLabsCanBeSent()
    {
        for (const auto& lab : findCourse(LabWindow::labs()).labs())
            QCOMPARE(parcelOf(lab.folder).objection, QString());
    }

    /// The teacher is warned about a secret before the class opens, sees who lacks the lab, and can return to the
    /// class, even after a crash.
    void theTeacherIsTold()
    {
        QVERIFY(test::writeTeachersLab(pager(), test::teachersLab(), "global: {smtp_auth_password: hunter2}\n"));
        std::string kept;
        SocketAddress address;
        {
            LabWindow teachers, students({390, 844});
            Student teacher(teachers.window()), student(students.window());
            teachers.window().openFolder(pager(), {});
            press(teacher, "open");
            teachers.window().teaching().openClass();
            QVERIFY(teacher.find(QStringLiteral("sendAnyway")));
            test::saveScreenshot(*teacher.find(QStringLiteral("sendAnyway"))->window(), QStringLiteral("class-secret"));
            press(teacher, "withoutSending");
            openClass(teacher);
            auto& desk = *teachers.window().teaching().desk();
            QVERIFY(desk.roster().task().digest.empty());
            join(students, desk, "Maximiliane von Hohenstein");
            const auto old = desk.roster().join({.name = "Old"}, desk.now());
            const auto& page = *teachers.window().teaching().page();
            QVERIFY(student.waitFor([&] {
                (void)desk.roster().report({.ticket = old->ticket}, desk.now());
                return page.status().contains(u"not opened: 2");
            }));
            teachers.picture(QStringLiteral("class-not-opened"));
            desk.roster().watch(2);
            QVERIFY(
                student.waitFor([&] { return textOf(student, "classNotice").startsWith(u"Your teacher is looking"); }));
            QVERIFY(textOf(student, "classNotice").contains(u"You do not have this exercise"));
            students.window().setMinimumSize(0, 0);
            students.window().resize(390, 844);
            students.pictures(QStringLiteral("class-phone"));
            QVERIFY(student.find(QStringLiteral("classNotice"))->y() >
                student.find(QStringLiteral("classState"))->geometry().bottom());

            QVERIFY(!teacher.find(QStringLiteral("backToOwnClass")));
            teachers.window().goHome();
            teachers.window().goHome();
            QVERIFY(textOf(teacher, "deskState").startsWith(u"Your class is open"));
            teachers.picture(QStringLiteral("class-open-at-home"));
            kept = classroom::keptClassOf(desk.roster(), desk.now());
            ClassCopy::save(kept);
            QVERIFY2(!ClassCopy::interrupted(), "a second window takes no running class for one that has crashed");
            press(teacher, "backToOwnClass");
            QVERIFY(page.isVisible());
            address = desk.address();
            desk.close();
            QVERIFY(student.waitFor([&] { return textOf(student, "classNotice").contains(u"Keep working"); }));
        }
        ClassCopy::save(kept);
        LabWindow teachers;
        Student teacher(teachers.window());
        QVERIFY(textOf(teacher, "deskState").contains(u"was interrupted"));
        teachers.pictures(QStringLiteral("class-interrupted"));
        press(teacher, "backToOwnClass");
        press(teacher, "sendAnyway");
        press(teacher, "openClassNow");
        const auto& desk = *teachers.window().teaching().desk();
        QVERIFY(desk.address() == address && desk.roster().seats().size() == 2);
        QCOMPARE(desk.lesson().title, QStringLiteral("Our pager"));
    }

    /// The two windows share their settings, as two browser tabs do.
    void nobodyGetsAnothersSeatOrPoints()
    {
        ClassDesk desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {.lab = "own.shared", .isOwn = true}, pager().toStdString(),
            parcelOf(pager()).bytes));
        const auto& seats = desk.roster().seats();
        LabWindow annas;
        Student anna(annas.window());
        join(annas, desk, "Anna");
        press(anna, "open");
        answer(annas, "who", "team", "when");

        LabWindow bens;
        Student ben(bens.window());
        const auto id = LabList::sentId(QStringLiteral("own.shared"));
        bens.window().teaching().joinClass(QString::fromStdString(desk.address().toString()));
        QVERIFY2(!ben.find(QStringLiteral("joinClass")), "one way back, not two");
        QVERIFY(ben.waitFor([&] { return textOf(ben, "classNotice").contains(u"in use in another tab"); }));
        bens.window().labs().resume(id);
        QVERIFY2(ben.hurriesTo(QStringLiteral("when")), ben.story()); // with Anna's points
        bens.picture(QStringLiteral("class-seat-in-use"));
        press(ben, "otherSeat");
        ben.find<QLineEdit>(QStringLiteral("classNameOfMine"))->setText(QStringLiteral("Ben"));
        press(ben, "joinNow");
        QVERIFY2(ben.waitFor([&] { return seats.contains(2) && seats.at(2).progress.step == 0; }), ben.story());
        const QSignalSpy reopened(bens.window().teaching().seat(), &ClassSeat::taskWanted);
        bens.window().labs().resume(id); // "Continue" on the start page
        QVERIFY2(ben.waitFor([&] { return !reopened.isEmpty() && ben.step() == u"who"; }), ben.story());
        QCOMPARE(seats.at(2).results.at("own.shared").progress.points, 0);
        QVERIFY(seats.at(1).name == "Anna" && seats.at(1).progress.points == 40);
        QVERIFY(annas.window().teaching().seat()->isIn());
    }

    void theSeatOfAnOlderVersionIsFound()
    {
        QSettings settings;
        settings.setValue(QStringLiteral("class/place"), QStringLiteral("127.0.0.1:1"));
        settings.setValue(QStringLiteral("class/name"), QStringLiteral("Anna"));
        settings.setValue(QStringLiteral("class/ticket"), QStringLiteral("t"));
        settings.setValue(QStringLiteral("class/labs"), QStringList{QStringLiteral("watchdog")});
        settings.setValue(QStringLiteral("class/since"), QDateTime::currentDateTime());
        const auto seat = KeptSeat::load();
        QVERIFY(seat.ticket == u"t" && seat.labs.contains(QStringLiteral("watchdog")) && !seat.sharesMachine());
        QVERIFY(KeptSeat::of(seat.place, QStringLiteral("Ben")).ticket.isEmpty());
    }

    void thePageIsCheckedAndKept()
    {
        const auto folder = m_folder->path();
        PageNotice notice;
        notice.resize(440, 120);
        const auto said = [&] {
            notice.name(folder);
            return notice.isVisible() ? notice.findChild<WrapLabel*>()->text() : QString();
        };
        QVERIFY(said().contains(u"has no index.html"));
        write(folder + QStringLiteral("/index.html"), "<title>Our team</title>");
        QVERIFY(said().contains(u"is not HA Lab"));
        write(folder + QStringLiteral("/index.html"), "'halab.0a.wasm.gz', 'halab.1b.data.gz'");
        write(folder + QStringLiteral("/halab.0a.wasm.gz"), gzip("program"));
        QVERIFY(said().contains(u"halab.1b.data.gz is missing or damaged"));
        const auto whole = gzip("labs and fonts");
        write(folder + QStringLiteral("/halab.1b.data.gz"), whole.substr(0, whole.size() - 3));
        QVERIFY(said().contains(u"halab.1b.data.gz is missing or damaged"));
        QVERIFY(!QSettings().contains(QStringLiteral("pageFolder")));
        write(folder + QStringLiteral("/halab.1b.data.gz"), whole);
        QCOMPARE(said(), QString());
        QCOMPARE(QSettings().value(QStringLiteral("pageFolder")).toString(), folder);
        ClassDesk desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {}, {}) && !desk.url().isEmpty());
    }

    void presentingIsNobodysProgress()
    {
        LabWindow lab;
        Student teacher(lab.window());
        lab.window().openFolder(pager(), {});
        press(teacher, "open");
        QVERIFY2(teacher.hurriesTo(QStringLiteral("who")), teacher.story());
        lab.window().teaching().present();
        lab.window().teaching().endPresentation();
        lab.window().controller().setPaused(false);
        QVERIFY2(teacher.getsSolvedUpTo(QStringLiteral("finished")), teacher.story());
        QVERIFY(!LabProgress::load(lab.window().labs().openId()).finished);
    }

    void votesStandBesideTheirNumber()
    {
        const lab::QuestionView question{
            .id = "s", .ask = "How many seconds?", .choices = {}, .answer = {}, .isTime = true};
        const auto votes = votesMoment(questionMoment({}, 0, {}, question), question,
            {{QStringLiteral("1"), 1}, {QStringLiteral("2"), 12}, {QStringLiteral("30"), 4}});
        QCOMPARE(votes.question.shown(votes.question.choices.back()), QStringLiteral("30 s"));
        QuestionView view;
        view.resize(1400, 500);
        view.showQuestion(votes.question);
        QVERIFY(view.layout().rows.front().box.right() < view.width() / 8.0);
        test::saveScreenshot(view, QStringLiteral("class-votes"));
    }
};

HALAB_REAL_TIME_TEST(ClassLabsTest, "class_labs")
#include "class_labs_test.moc"
