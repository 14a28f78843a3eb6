// Tests a track, or several labs, as one talk: in the window, as slides and in a terminal.

#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "app/teach/live_scenes.h"
#include "gui/shell/presentation_launcher.h"
#include "gui/teach/present/card_frame.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/teach/present/save_slides.h"
#include "gui/teach/present/scene_view.h"
#include "oracle/processes.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/teachers_lab.h"

#include <QDialog>
#include <QStandardPaths>

using namespace halab;
using namespace halab::app;

class TalkTest : public QObject {
    Q_OBJECT

    static Talk planTrack(const char* id)
    {
        return planTrackTalk(test::LabWindow::labs().toStdString(), id, "classroom").value();
    }
    static void pressSpace(PresentationWindows& stage) { QTest::keyClick(&stage.projector(), Qt::Key_Space); }

    /// Presses Space from a demo's first scene to its summary. Returns false if it stalls, skips or is interrupted.
    static bool playDemo(PresentationWindows& stage)
    {
        const auto& presenter = stage.presenter();
        for (int index = 0;; ++index) {
            if (!test::waitFor([&] { return presenter.shownIndex() >= index; }) || presenter.shownIndex() > index ||
                presenter.talkPage())
                return false;
            const auto kind = presenter.shown()->scene.kind;
            if (kind == lab::Scene::Kind::Summary || kind == lab::Scene::Kind::Interruption)
                return kind == lab::Scene::Kind::Summary;
            pressSpace(stage);
        }
    }

private Q_SLOTS:
    void initTestCase()
    {
        test::shareDrillRuns();
        QStandardPaths::setTestModeEnabled(true);
        test::LabWindow::useOwnSettings();
    }
    void init() { QSettings().clear(); }

    void spaceAlonePresentsHalfADay()
    {
        QSettings().setValue("details", false);
        test::LabWindow lab;
        test::Student teacher(lab.window());
        teacher.click(teacher.find("tab:way-half-day"));
        teacher.click(teacher.find("presentTrack"));
        const QPointer stage = lab.window().teaching().stage();
        QVERIFY(stage);
        lab.window().setUpdatesEnabled(false);
        stage->projector().setUpdatesEnabled(false);
        const auto& presenter = stage->presenter();
        QStringList problems;
        const QObject observer;
        connect(&presenter, &Presenter::sceneChanged, &observer, [&] {
            if (presenter.shown() && presenter.visibleFrame().scene.caption.empty())
                problems << presenter.lesson().id + ": the projector has no caption";
        });
        int demoCount = 0;
        for (const auto talk = planTrack("half-day"); const auto& part : talk.parts) {
            for (const auto& card : part.cards) {
                QCOMPARE(presenter.visibleFrame().scene.caption, card.caption);
                QCOMPARE(presenter.isOver(), &part == &talk.parts.back());
                pressSpace(*stage);
            }
            if (part.labFolder.empty())
                continue;
            QVERIFY2(playDemo(*stage), part.title.c_str());
            if (const auto differences =
                    test::compareWithSlides(presenter.frames(), {.labFolder = part.labFolder, .timing = part.timing});
                !differences.isEmpty())
                problems << presenter.lesson().id + differences;
            QVERIFY(!LabProgress::load(presenter.lesson().id).finished);
            ++demoCount;
            pressSpace(*stage);
        }
        QCOMPARE(demoCount, 13);
        QVERIFY(presenter.isOver() && presenter.shown()->scene.caption.starts_with("You can build a pair"));
        problems.removeDuplicates();
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join('\n')));
    }

    void goesBackAcrossLabsAndResumesAfterEscape()
    {
        test::LabWindow lab;
        auto& launcher = lab.window().teaching().presentations();
        launcher.present(planNamedTalk({"1", "2"}, {}).value());
        while (launcher.stage()->presenter().talkPage())
            pressSpace(*launcher.stage());
        QVERIFY(playDemo(*launcher.stage()));
        const auto scene = [&] { return launcher.stage()->presenter().visibleFrame().scene; };
        pressSpace(*launcher.stage());
        QCOMPARE(scene().lead, std::string("Exercise 2"));
        launcher.stage()->presenter().back();
        QCOMPARE(scene().kind, lab::Scene::Kind::Summary);
        pressSpace(*launcher.stage());
        QTest::keyClick(&launcher.stage()->projector(), Qt::Key_Escape);
        QVERIFY(!launcher.stage());
        lab.window().teaching().present();
        QCOMPARE(scene().lead, std::string("Exercise 2"));
        pressSpace(*launcher.stage());
        QVERIFY(test::waitFor([&] { return scene().kind == lab::Scene::Kind::Opening; }));
        lab.window().goHome(); // as a browser's Back button does
        QVERIFY(!launcher.stage());
    }

    void returnsToTheSameSceneAfterEscape()
    {
        test::LabWindow lab;
        auto& launcher = lab.window().teaching().presentations();
        launcher.present(planNamedTalk({"9"}, "classroom").value());
        const auto presenter = [&]() -> const Presenter& { return launcher.stage()->presenter(); };
        for (int index = 0; index < 6; ++index) {
            QVERIFY(test::waitFor([&] { return presenter().shownIndex() == index; }));
            pressSpace(*launcher.stage());
        }
        QVERIFY(test::waitFor([&] { return presenter().shownIndex() == 6; }));
        const auto before = *presenter().shown();
        QTest::keyClick(&launcher.stage()->projector(), Qt::Key_Escape);
        lab.window().teaching().present();
        QVERIFY(test::waitFor([&] { return presenter().shown() && presenter().shown()->snapshot != before.snapshot; }));
        QCOMPARE(presenter().shown()->scene.caption, before.scene.caption);
        pressSpace(*launcher.stage());
        QVERIFY(test::waitFor([&] { return presenter().shownIndex() == 7; }));
        QVERIFY(presenter().shown()->scene.kind != lab::Scene::Kind::Interruption);
    }

    /// The start page, the course's page and the day plan add up the same items.
    static void agendaHasTheMinutesOfTheTrack()
    {
        for (const auto& track : readCourseInfo(test::LabWindow::labs()).tracks) {
            int planned = 0, shown = 0;
            for (const auto& day : track.days)
                for (const auto& item : day)
                    planned += item.minutes;
            for (const auto talk = planTrack(qPrintable(track.id)); const auto& part : talk.parts)
                for (const auto& card : part.cards)
                    for (const auto& found :
                        QRegularExpression("(\\d+) min").globalMatch(QString::fromStdString(card.details)))
                        shown += found.captured(1).toInt();
            QCOMPARE(shown, planned);
        }
    }

    void cardsAreLargeAndHaveNotes()
    {
        SceneView view;
        view.resize(SceneView::referenceSize);
        view.show();
        QStringList titles;
        for (const auto& part : planTrack("two-days").parts) {
            titles << QString::fromStdString(part.title);
            QVERIFY(!titles.last().contains("Challenge") || part.labFolder.empty());
            for (const auto& card : part.cards) {
                QVERIFY(!card.notes.empty() && !card.caption.empty());
                view.showFrame(makeCardFrame(card));
                test::TextRecordingDevice recorder(view);
                view.render(&recorder);
                for (const auto& painted : recorder.texts())
                    QVERIFY2(painted.fontPixels >= 24 && QRectF(view.rect()).contains(painted.bounds),
                        qPrintable(painted.text));
            }
        }
        QCOMPARE(titles.count("Break"), 6);
        QVERIFY(titles.contains("Agenda of day 2"));
    }

    void writesOnePdfWithNotes()
    {
        const QTemporaryDir folder;
        QVERIFY(test::writeTeachersLab(folder.path()));
        QFile notes(folder.filePath("notes.md"));
        QVERIFY(notes.open(QIODevice::WriteOnly) &&
            notes.write("# Start {#opening}\n\nNo font has \U00050000.\n") > 0 && notes.flush());
        const QStringList command{
            "run", folder.path(), folder.path(), "--runtime=simulated", "--slides=" + folder.filePath("a.pdf")};
        const auto plain = test::run(test::ourProgram(), command + QStringList{"--demo"});
        QVERIFY2(plain.code == 0 && !plain.err.contains("no font"), plain.err.constData());
        QVERIFY2(plain.out.contains("== Agenda") && plain.out.count("plays itself") == 2, plain.out.constData());
        const auto withNotes = test::run(test::ourProgram(), command + QStringList{"--notes"});
        QVERIFY2(withNotes.code == 0 && withNotes.err.contains("no font can print U+50000"), withNotes.err.constData());
        QFile file(folder.filePath("a.pdf"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto pageCount = file.readAll().count("/Type /Page\n");
        QVERIFY(pageCount > 5 && pageCount % 2 == 1); // the title, the agenda, two equal demos and the end
    }

    void warnsAboutUnprintableCaption()
    {
        const QTemporaryDir folder;
        QVERIFY(
            test::writeTeachersLab(folder.path(), test::teachersLabYaml().replace("Who is paged", "Who \U00050001")));
        const auto result =
            test::run(test::ourProgram(), {"run", folder.path(), "--slides=" + folder.filePath("a.pdf")});
        QVERIFY2(result.code == 0 && result.err.contains("no font can print U+50001"), result.err.constData());
    }

    void cancellingWritesNothing()
    {
        const QTemporaryDir folder;
        QWidget window;
        saveSlidesTo(folder.filePath("a.pdf"), {.talk = planTrack("two-days")}, &window);
        const QPointer dialog = window.findChild<QDialog*>("slidesProgress");
        dialog->findChild<QPushButton*>()->click();
        QVERIFY(test::waitFor([&] { return !dialog; }));
        QVERIFY(!QFile::exists(folder.filePath("a.pdf")) && !window.findChild<QDialog*>());
    }

    void explainsWrongCommands_data()
    {
        QTest::addColumn<QString>("error");
        QTest::newRow("half-day") << "add --present, --slides=FILE or --demo";
        QTest::newRow("ghost split-brian --demo") << "split-brain";
        QTest::newRow("hour --demo --timing=quick") << "timing 'quick'";
        QTest::newRow("hour --demo --notes") << "--notes needs --slides";
        QTest::newRow("hour --demo --present") << "without --demo";
    }

    void explainsWrongCommands()
    {
        QFETCH(const QString, error);
        const auto result =
            test::run(test::ourProgram(), QStringList{"run"} + QString(QTest::currentDataTag()).split(' '));
        QVERIFY2(result.code == 2 && QString::fromUtf8(result.err).contains(error), result.err.constData());
    }
};

HALAB_TEST(TalkTest, "talk")
#include "talk_test.moc"
