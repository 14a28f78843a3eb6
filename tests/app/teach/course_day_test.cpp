// Tests a course day: the day plan, the projected wall display, rejoining a class, results and certificates.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "gui/shell/course_day.h"
#include "gui/teach/classroom/certificate_dialog.h"
#include "gui/teach/classroom/class_documents.h"
#include "gui/teach/classroom/class_draft.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/class_workbook.h"
#include "gui/teach/classroom/plan/now_and_next.h"
#include "gui/teach/classroom/plan/plan_dialog.h"
#include "gui/teach/classroom/seats/saved_seat.h"
#include "gui/teach/classroom/seats/wall_view.h"
#include "gui/teach/classroom/student/student_session.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "support/real_time.h"
#include "support/zip_parts.h"

#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProcess>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>

#include <algorithm>
#include <array>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;
using test::LabWindow;
using test::Student;

namespace course_day {

constexpr std::array plannedLabs{"silence-sync", "lose-one-prometheus", "three-ways-to-leave"};

QDateTime courseDayAt(int hour, int minute) { return {QDate(2026, 12, 21), QTime(hour, minute)}; }

QString formatSchedule(const DayPlan& plan, const QDateTime& now)
{
    QStringList entries;
    const auto times = plan.startTimes(now);
    for (int i = 0; i < times.size(); ++i)
        entries << times[i].toString(QStringLiteral("HH:mm ")) +
                (plan.items()[i].isBreak() ? QStringLiteral("-") : plan.items()[i].lab);
    return entries.join(QStringLiteral(", "));
}

/// Adds `count` students with realistically long names. Two in three have finished all three exercises, the rest only
/// the first.
void addSampleStudents(classroom::Roster& roster, Time now, int count)
{
    const std::array names{
        "Maximiliane von Hohenstein-Löwenberg", "=Ben", "Chiara Dall’Acqua", "Đặng Thị Thu Hương", "Zoë"};
    for (int i = 0; i < count; ++i) {
        const auto name =
            std::string(names[std::size_t(i) % names.size()]) + (i < int(names.size()) ? "" : " " + std::to_string(i));
        const auto ticket =
            roster.join({.name = name, .ticket = {}}, now - 40min).value_or(classroom::JoinResponse()).ticket;
        for (std::size_t lab = 0; lab < plannedLabs.size(); ++lab) {
            const bool isDone = lab == 0 || i % 3 != 1;
            classroom::StudentProgress progress{.lab = plannedLabs[lab], .step = 1, .stepCount = 4, .points = 20};
            if (lab == 1)
                progress.answers["notifications"] = {.value = "2", .isRight = false, .wrongAttempts = 1};
            (void)roster.report({.ticket = ticket, .progress = progress}, now - 39min + lab * 12min);
            progress.step = isDone ? 4 : 2;
            progress.points = isDone ? 95 - i % 20 : 40;
            (void)roster.report({.ticket = ticket, .progress = progress}, now - 30min + lab * 12min);
            if (lab + 1 == plannedLabs.size())
                (void)roster.report({.ticket = ticket, .progress = progress}, now); // still connected
        }
    }
    (void)roster.markAbsentSeats(now);
}

} // namespace course_day

class CourseDayTest : public QObject {
    Q_OBJECT

    static std::string labFolder(const char* lab) { return LabWindow::labs().toStdString() + '/' + lab; }

    static void openClass(ClassHost& desk, const char* lab)
    {
        desk.setCourse(readCourseInfo(LabWindow::labs()).labs());
        const classroom::ClassTask task{.lab = lab, .timing = "classroom", .step = 0};
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, task, labFolder(lab)));
    }

    /// Saves screenshots in two sizes and both themes, and verifies that nothing is clipped at the smaller size.
    static void captureAndCheckLayout(QWidget& window, const QString& name)
    {
        for (const auto& [size, sizeName] :
            {std::pair(QSize(1440, 900), "large"), std::pair(QSize(1024, 640), "small")}) {
            window.resize(size);
            for (const auto& [mode, themeName] :
                {std::pair(Theme::Mode::Light, "light"), std::pair(Theme::Mode::Dark, "dark")}) {
                Theme::instance().apply(mode);
                test::saveScreenshot(window,
                    QStringLiteral("day-%1-%2-%3").arg(name, QLatin1String(sizeName), QLatin1String(themeName)));
            }
            Theme::instance().apply(Theme::Mode::Light);
        }
        const auto clippedWidgets = test::findClippedWidgets(window);
        QVERIFY2(clippedWidgets.isEmpty(), qPrintable(clippedWidgets.join(u'\n')));
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanup() { QSettings().clear(); }

    void dayPlanComputesStartTimes()
    {
        using course_day::courseDayAt, course_day::formatSchedule;
        DayPlan plan;
        plan.start = QTime(9, 30);
        plan.add({.lab = QStringLiteral("a"), .minutes = 20});
        plan.add({.minutes = 10});
        plan.add({.lab = QStringLiteral("b"), .minutes = 30});
        QCOMPARE(formatSchedule(plan, courseDayAt(18, 0)), QStringLiteral("09:30 a, 09:50 -, 10:00 b"));
        QCOMPARE(plan.end(courseDayAt(18, 0)), courseDayAt(10, 30));
        plan.beginNext(courseDayAt(9, 40));
        QCOMPARE(formatSchedule(plan, courseDayAt(9, 45)), QStringLiteral("09:40 a, 10:00 -, 10:10 b"));
        QCOMPARE(formatSchedule(plan, courseDayAt(10, 5)), QStringLiteral("09:40 a, 10:05 -, 10:15 b")); // "a" overruns
        QCOMPARE(plan.move(0, 2), 0); // a started item cannot move
        QCOMPARE(plan.move(2, 0), 1);
        plan.remove(0);
        QCOMPARE(formatSchedule(plan, courseDayAt(9, 45)), QStringLiteral("09:40 a, 10:00 b, 10:30 -"));
        plan.begin(QStringLiteral("c"), 5, courseDayAt(10, 0)); // not in the plan
        plan.begin(QStringLiteral("c"), 5, courseDayAt(10, 1)); // the same class, opened again
        QCOMPARE(formatSchedule(plan, courseDayAt(10, 0)), QStringLiteral("09:40 a, 10:00 c, 10:05 b, 10:35 -"));
        plan.begin(QStringLiteral("c"), 5, courseDayAt(10, 20)); // opened again during an overrun
        QCOMPARE(plan.currentEnd(), courseDayAt(10, 5));
        plan.begin(QStringLiteral("c"), 5, courseDayAt(14, 8)); // another class, hours later
        QCOMPARE(plan.currentEnd(), courseDayAt(14, 13));

        plan.course = QStringLiteral("A course, “for us”");
        QVERIFY(!DayPlan::hasSavedPlan());
        plan.save();
        QVERIFY(DayPlan::hasSavedPlan());
        QCOMPARE(DayPlan::load(courseDayAt(0, 0).date()), plan);
        const auto tomorrow = DayPlan::load(courseDayAt(0, 0).date().addDays(1));
        QCOMPARE(tomorrow.current(), -1);
        QCOMPARE(tomorrow.items().size(), plan.items().size());
    }

    void planWaitsForItsStartTime()
    {
        using course_day::courseDayAt, course_day::formatSchedule;
        DayPlan plan;
        plan.add({.lab = QStringLiteral("a"), .minutes = 20});
        plan.add({.minutes = 10});
        plan.begin(QStringLiteral("a"), 5, courseDayAt(8, 15));
        QCOMPARE(formatSchedule(plan, courseDayAt(8, 50)), QStringLiteral("09:00 a, 09:20 -"));
        plan.beginNext(courseDayAt(8, 55));
        QCOMPARE(formatSchedule(plan, courseDayAt(8, 55)), QStringLiteral("08:55 a, 08:55 -"));
    }

    void parsesTimeOfDayFormats_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QTime>("time");
        QTest::newRow("usual") << "09:30" << QTime(9, 30);
        QTest::newRow("short") << " 9 " << QTime(9, 0);
        QTest::newRow("point") << "9.30" << QTime(9, 30);
        QTest::newRow("French") << "9h30" << QTime(9, 30);
        QTest::newRow("digits") << "0930" << QTime(9, 30);
        QTest::newRow("too late") << "25:00" << QTime();
        QTest::newRow("a word") << "soon" << QTime();
        QTest::newRow("nothing") << "" << QTime();
    }
    void parsesTimeOfDayFormats()
    {
        QFETCH(QString, text);
        QFETCH(QTime, time);
        QCOMPARE(parseTimeOfDay(text), time);
    }

    /// Selects exercises, inserts a break and saves the day plan. Then starts the plan's items one by one from the
    /// class page.
    void plansDayAndRunsItsItems()
    {
        LabWindow lab;
        Student teacher(lab.window());
        auto& teaching = lab.window().teaching();
        teaching.day().editPlan();
        auto* dialog = teacher.find<QDialog>(QStringLiteral("planDay"));
        QVERIFY(dialog);
        const auto press = [&](const char* name) {
            teacher.click(dialog->findChild<QWidget*>(QString::fromLatin1(name)));
        };
        for (const auto* labId : course_day::plannedLabs)
            dialog->findChild<QAbstractButton*>(QStringLiteral("plan-") + QLatin1String(labId))->click();
        press("planBreak");
        press("planUp");
        dialog->findChild<QLineEdit*>(QStringLiteral("planCourse"))
            ->setText(QStringLiteral("Hochverfügbare Alarmierung mit Prometheus"));
        auto* table = dialog->findChild<QTableView*>(QStringLiteral("planTable"));
        QCOMPARE(table->model()->rowCount(), 4);
        QCOMPARE(table->currentIndex().row(), 2);
        QCOMPARE(table->model()->index(2, 1).data().toString(), QStringLiteral("Break"));
        for (const auto& [size, sizeName] : {std::pair(dialog->size(), "large"), std::pair(QSize(980, 600), "small")}) {
            dialog->resize(size);
            for (const auto& [mode, themeName] :
                {std::pair(Theme::Mode::Dark, "dark"), std::pair(Theme::Mode::Light, "light")}) {
                Theme::instance().apply(mode);
                test::saveScreenshot(
                    *dialog, QStringLiteral("day-plan-%1-%2").arg(QLatin1String(sizeName), QLatin1String(themeName)));
            }
        }
        const auto clippedWidgets = test::findClippedWidgets(*dialog);
        QVERIFY2(clippedWidgets.isEmpty(), qPrintable(clippedWidgets.join(u'\n')));
        press("savePlan");
        QCOMPARE(DayPlan::load(QDate::currentDate()).items().size(), 4);

        teaching.openClass();
        dialog = teacher.find<QDialog>(QStringLiteral("openClass"));
        teacher.click(dialog->findChild<QPushButton*>(QStringLiteral("openClassNow")));
        auto* desk = teaching.classHost();
        QVERIFY(desk && desk->isOpen());
        QCOMPARE(desk->roster().task().lab, std::string(course_day::plannedLabs[0]));
        QCOMPARE(desk->roster().task().course, std::string("Hochverfügbare Alarmierung mit Prometheus"));
        QCOMPARE(desk->plan().current(), 0);
        teacher.click(teacher.find(QStringLiteral("planNext")));
        QCOMPARE(desk->roster().task().lab, std::string(course_day::plannedLabs[1]));
        teacher.click(teacher.find(QStringLiteral("planNext")));
        QVERIFY(nowAndNext(*desk, QDateTime::currentDateTime()).isBreak);
        QCOMPARE(desk->roster().task().lab, std::string(course_day::plannedLabs[1]));
        teacher.click(teacher.find(QStringLiteral("planNext")));
        QCOMPARE(desk->roster().task().lab, std::string(course_day::plannedLabs[2]));
        QVERIFY(!teacher.find(QStringLiteral("planNext")));

        teacher.click(teacher.find(QStringLiteral("presentExercise")));
        QVERIFY(teaching.stage());
        auto& presenter = teaching.stage()->presenter();
        QVERIFY(test::waitFor([&] { return presenter.shown() != nullptr; }));
        QCOMPARE(presenter.lesson().id, course_day::plannedLabs[2]);
        Q_EMIT presenter.endRequested();
        QVERIFY(teaching.page()->isVisible());

        // No font can render this name. The student has done nothing, but still appears in the report.
        QVERIFY(desk->roster().join({.name = "\U00050000", .ticket = {}}, desk->now()));
        teaching.day().saveClassDocuments();
        auto* warning = teacher.find<QMessageBox>(QStringLiteral("question"));
        QVERIFY(warning && warning->informativeText().startsWith(u"Seat 1, \U00050000: U+50000"));
        teacher.click(teacher.find(QStringLiteral("no"), warning));
    }

    /// The wall display shows the number of students and the current and next plan items, but no student names.
    void wallDisplayShowsNoStudentNames()
    {
        for (const int count : {3, 30}) {
            ClassHost desk;
            ClassPage page(desk);
            page.resize(1440, 900);
            page.show();
            DayPlan plan;
            plan.course = QStringLiteral("Hochverfügbare Alarmierung mit Prometheus und Alertmanager");
            plan.add({.lab = QStringLiteral("three-ways-to-leave"), .minutes = 9});
            plan.add({.minutes = 15});
            plan.save();
            openClass(desk, "three-ways-to-leave");
            course_day::addSampleStudents(desk.roster(), desk.now(), count);
            page.setFilter(ClassPage::Filter::All);
            captureAndCheckLayout(page, QStringLiteral("class-%1").arg(count));
            page.toggleWall();
            auto* wall = page.wall();
            QVERIFY(wall && wall->isVisible());
            Q_EMIT desk.changed();
            QStringList labelTexts;
            for (const auto* label : wall->findChildren<QLabel*>())
                labelTexts << label->text();
            const auto wallText = labelTexts.join(u'\n');
            for (const auto& [number, seat] : desk.roster().seats())
                QVERIFY2(!wallText.contains(QString::fromStdString(seat.name)), qPrintable(wallText));
            QVERIFY2(wallText.contains(QStringLiteral("Joined: %1").arg(count)), qPrintable(wallText));
            QVERIFY2(wallText.contains(u"Three ways to lose an Alertmanager") && wallText.contains(u"Next: Break"),
                qPrintable(wallText));
            wall->showNormal();
            captureAndCheckLayout(*wall, QStringLiteral("wall-%1").arg(count));
            QTest::keyClick(wall, Qt::Key_Escape);
            QVERIFY(test::waitFor([&] { return page.wall() == nullptr; }));
        }
    }

    /// The student's program exits without leaving the class. After a restart, one click restores the student's roster
    /// entry, step and points.
    void rejoinsClassAfterRestart()
    {
        ClassHost desk;
        openClass(desk, "lose-one-prometheus");
        const auto seat = [&]() -> const classroom::Seat* {
            const auto& seats = desk.roster().seats();
            return seats.empty() ? nullptr : &seats.begin()->second;
        };
        int score = 0;
        {
            LabWindow lab;
            Student student(lab.window());
            lab.window().teaching().studentSession()->join(
                {.host = "127.0.0.1", .port = desk.address().port}, QStringLiteral("Ana"));
            QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
            lab.window().controller().answerQuestion(QStringLiteral("notifications"), QStringLiteral("2"));
            lab.window().controller().answerQuestion(QStringLiteral("seconds"), QStringLiteral("3"));
            QVERIFY2(student.reaches(QStringLiteral("stop")), student.story());
            score = student.snapshot()->guide.score;
            QVERIFY(student.waitFor(
                [&] { return seat() && seat()->progress.step == 1 && seat()->progress.points == score; }));
        }
        QVERIFY(score > 0);
        LabWindow lab;
        Student student(lab.window());
        lab.pictures(QStringLiteral("day-back-to-class"));
        student.click(student.find(QStringLiteral("backToClass")));
        QCOMPARE(student.clicks(), 1);
        QVERIFY2(student.reaches(QStringLiteral("stop")), student.story());
        QVERIFY(student.waitFor([&] { return seat()->isConnected && seat()->progress.step == 1; }));
        QCOMPARE(seat()->progress.points, score);
        QCOMPARE(seat()->name, std::string("Ana"));
        QCOMPARE(desk.roster().seats().size(), std::size_t{1});

        student.click(student.find(QStringLiteral("changeName")));
        auto* dialog = student.find<QDialog>(QStringLiteral("joinClass"));
        auto* name = dialog->findChild<QLineEdit*>(QStringLiteral("classNameOfMine"));
        QCOMPARE(name->text(), QStringLiteral("Ana"));
        name->setText(QStringLiteral("Anna"));
        student.click(dialog->findChild<QPushButton*>(QStringLiteral("joinNow")));
        QVERIFY(student.waitFor([&] { return seat()->name == "Anna"; }));
        QCOMPARE(desk.roster().seats().size(), std::size_t{1});
        QVERIFY(student.waitFor([&] { return seat()->isConnected; }));
        student.click(student.find(QStringLiteral("leaveClass")));
        QVERIFY(!SavedSeat::load().canRejoin(QDateTime::currentDateTime()));
    }

    /// A step that the teacher skips for a student earns no points. Answers that the lab fills in are not reported as
    /// the student's.
    void stepsSkippedByTeacherEarnNoPoints()
    {
        ClassHost desk;
        openClass(desk, "lose-one-prometheus");
        LabWindow lab;
        Student student(lab.window());
        lab.window().teaching().studentSession()->join(
            {.host = "127.0.0.1", .port = desk.address().port}, QStringLiteral("Anna"));
        QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
        auto task = desk.roster().task();
        task.step = 1;
        desk.roster().send({1}, {.kind = classroom::TeacherCommand::Kind::OpenTask, .text = {}, .task = task});
        QVERIFY2(student.reaches(QStringLiteral("stop")), student.story());
        const auto& progress = desk.roster().seats().at(1).progress;
        QVERIFY(student.waitFor([&] { return progress.step == 1; }));
        QCOMPARE(progress.points, 0);
        QVERIFY(progress.answers.empty());
        lab.window().teaching().studentSession()->leave();
    }

    /// The draft of a class outlasts its ClassHost, and is deleted when the continued class is closed.
    void keepsClassDraftUntilClosed()
    {
        QDir(qEnvironmentVariable("XDG_DATA_HOME") + "/halab/drafts").removeRecursively();
        std::string workbook;
        {
            ClassHost desk;
            openClass(desk, "silence-sync");
            course_day::addSampleStudents(desk.roster(), desk.now(), 3);
            QVERIFY(QSignalSpy(&desk, &ClassHost::changed).wait(test::waitTimeoutMs));
            workbook = classWorkbook(desk.roster(), desk.lessons());
        }
        const auto interrupted = InterruptedClass::find();
        QVERIFY(interrupted && interrupted->draft->claim());
        ClassHost next;
        openClass(next, "silence-sync");
        next.restore(*interrupted);
        QCOMPARE(classWorkbook(next.roster(), next.lessons()), workbook);
        next.close();
        QVERIFY(!InterruptedClass::find() && !interrupted->draft->writtenAt().isValid());
    }

    void exportsResultsAsXlsxAndCsv()
    {
        ClassHost desk;
        openClass(desk, "silence-sync");
        course_day::addSampleStudents(desk.roster(), desk.now(), 3);
        const QTemporaryDir folder;
        QVERIFY(desk.save(folder.filePath(QStringLiteral("class.xlsx"))));
        QVERIFY(desk.save(folder.filePath(QStringLiteral("class.csv"))));
        QFile file(folder.filePath(QStringLiteral("class.xlsx")));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto parts = test::unzipEntries(file.readAll().toStdString());
        const auto results = QString::fromStdString(parts.at("xl/worksheets/sheet1.xml"));
        QCOMPARE(results.count(QStringLiteral("<row ")), 1 + 3 * 3);
        for (const char* text : {">Sum of points<", ">=Ben<", ">Lose one Prometheus<", "<v>95</v>", "<v>285</v>"})
            QVERIFY2(results.contains(QLatin1String(text)), text);
        QCOMPARE(QString::fromStdString(parts.at("xl/worksheets/sheet2.xml")).count(QStringLiteral("<row ")), 4);
        QVERIFY(parts.at("xl/worksheets/sheet3.xml").contains("How many notifications"));
        QFile csvFile(folder.filePath(QStringLiteral("class.csv")));
        QVERIFY(csvFile.open(QIODevice::ReadOnly) && csvFile.readLine().startsWith("\xef\xbb\xbfseat,name,exercise,"));
    }

    /// Saves one PDF certificate per student and a class report. A half-day certificate must fit on one page. If
    /// pdftotext is installed, also checks the text of the PDFs.
    void exportsCertificateForEachStudent()
    {
        ClassHost desk;
        openClass(desk, "silence-sync");
        course_day::addSampleStudents(desk.roster(), desk.now(), 30);
        const QDir folder(
            qEnvironmentVariable("HALAB_SCREENSHOTS", QStringLiteral("screenshots")) + QStringLiteral("/papers"));
        QDir(folder).removeRecursively();
        QVERIFY(desk.saveClassDocuments(folder.path()));
        QCOMPARE(folder.entryList({QStringLiteral("*.pdf")}).size(), 31);
        QVERIFY(folder.exists(QStringLiteral("Ben.pdf")));

        Certificate fullCourse{.name = QStringLiteral("Maximiliane von Hohenstein-Löwenberg"),
            .course = QStringLiteral("Mondays, 10:30"),
            .from = QDate(2026, 12, 21),
            .to = QDate(2026, 12, 22),
            .exercises = {}};
        for (const auto& lab : readCourseInfo(LabWindow::labs()).labs())
            fullCourse.exercises << Certificate::Exercise{
                .title = lab.title, .points = 88, .isPassed = true, .outcomes = lab.outcomes};
        const auto path = folder.filePath(QStringLiteral("whole-course.pdf"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        const auto pdf = certificatePdf(fullCourse);
        file.write(pdf);
        file.close();
        QVERIFY(pdf.count("/Type /Page\n") <= 3); // the exercises, followed by the skills
        auto halfDay = fullCourse;
        halfDay.exercises.resize(16);
        QCOMPARE(certificatePdf(halfDay).count("/Type /Page\n"), 1);

        const auto reader = QStandardPaths::findExecutable(QStringLiteral("pdftotext"));
        if (reader.isEmpty())
            QSKIP("pdftotext is not installed");
        const auto textOf = [&](const QString& name) {
            QProcess program;
            program.start(reader, {folder.filePath(name), QStringLiteral("-")});
            return program.waitForFinished(test::waitTimeoutMs)
                ? QString::fromUtf8(program.readAllStandardOutput()).simplified()
                : QString();
        };
        QVERIFY2(textOf(QStringLiteral("Ben.pdf")).contains(u"Also worked on: Lose one Prometheus"),
            qPrintable(textOf(QStringLiteral("Ben.pdf"))));
        const auto fullCourseText = textOf(QStringLiteral("whole-course.pdf"));
        for (const auto& exercise : fullCourse.exercises)
            QVERIFY2(
                fullCourseText.contains(exercise.outcomes.constLast().section(u' ', -2)), qPrintable(exercise.title));
        QVERIFY2(
            fullCourseText.contains(u"Mondays, 10:30"), "a colon between digits has a form of its own, without a name");
        QVERIFY(textOf(QStringLiteral("Report of the class.pdf")).contains(u"Students: 30"));
    }

    void offersStudentTheirOwnCertificate()
    {
        LabWindow lab;
        Student student(lab.window());
        const auto id = QStringLiteral("silence-sync");
        LabProgress{.score = 90, .finished = true, .step = {}}.save(id);
        lab.window().teaching().day().saveCertificate();
        auto* dialog = student.find<QDialog>(QStringLiteral("myCertificate"));
        QVERIFY(dialog);
        test::saveScreenshot(*dialog, QStringLiteral("day-my-certificate"));
        student.click(dialog->findChild<QPushButton*>(QStringLiteral("saveCertificate")));
        QVERIFY2(dialog->isVisible(), "a name is missing");
        const auto certificate = qobject_cast<CertificateDialog*>(dialog)->certificate();
        QCOMPARE(certificate.passedCount(), 1);
        QCOMPARE(certificate.to, QDate::currentDate());
        dialog->reject();

        // In a class, only work done since joining counts, because others may have used this machine before.
        SavedSeat{.address = QStringLiteral("x"),
            .name = QStringLiteral("Ben"),
            .joinedAt = QDateTime::currentDateTime().addSecs(5)}
            .save();
        lab.window().teaching().day().saveCertificate();
        QVERIFY(!student.find<QDialog>(QStringLiteral("myCertificate")));
    }
};

HALAB_REAL_TIME_TEST(CourseDayTest, "course_day")
#include "course_day_test.moc"
