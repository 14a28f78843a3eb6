// Tests presenting a lab to a class: each key press shows one scene, earlier scenes can be revisited, and the teacher
// has notes.

#include "app/lab_window.h"
#include "app/sample_snapshot.h"
#include "common/plain_text.h"
#include "gui/teach/present/caption_panel.h"
#include "gui/teach/present/lesson.h"
#include "gui/teach/present/lesson_notes.h"
#include "gui/teach/present/node_comparison_view.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_content.h"
#include "gui/teach/present/projector_view.h"
#include "gui/teach/present/save_slides.h"
#include "lab/words/sentences.h"
#include "support/registry.h"

#include <QComboBox>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStandardPaths>

#include <algorithm>
#include <array>
#include <utility>

using namespace halab;
using namespace halab::app;

class PresentTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true); // keeps saved notes out of the user's data folder
        test::LabWindow::useOwnSettings();
    }

    void splitsOffFirstSentence_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("rest");
        const auto addRow = [](const char* text, const char* first, const char* rest) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(first) << QString::fromUtf8(rest);
        };
        addRow("One.", "One.", "");
        addRow("It fires. Nobody hears.", "It fires.", "Nobody hears.");
        addRow("Why? It waits 3.5 s. Then it tells.", "Why?", "It waits 3.5 s. Then it tells.");
        addRow("Use e.g. the label job. Then look.", "Use e.g. the label job.", "Then look.");
        addRow("Do it:\n\n1. Click **app**, then *Stop*.\n2. Wait.", "Do it: Click app, then Stop.", "Wait.");
        addRow("It fires. webhook hears.", "It fires.", "webhook hears.");
        addRow("", "", "");
    }

    void splitsOffFirstSentence()
    {
        QFETCH(QString, text);
        QFETCH(QString, first);
        QFETCH(QString, rest);
        const auto plain = stripLabMarkdown(text).toStdString();
        QCOMPARE(QString::fromStdString(lab::removeSentencesWith(plain, first.toStdString())), rest);
    }

    /// Hints and explanations must contain neither "…", which replaces a value known only during a run, nor Markdown's
    /// "**".
    void teacherHintsAreCompletePlainText()
    {
        const auto folder = test::LabWindow::labs() + QStringLiteral("/lose-one-prometheus");
        const auto lesson = readLesson(folder.toStdString(), "classroom");
        QStringList sent;
        for (const auto& step : lesson.steps) {
            sent << step.hints;
            for (const auto& question : step.questions)
                sent << question.explanation;
        }
        QVERIFY2(sent.contains(QStringLiteral("The reason is in its last decision.")), qPrintable(sent.join(u'\n')));
        for (const auto& text : std::as_const(sent))
            QVERIFY2(!text.contains(u'…') && !text.contains(u"**"), qPrintable(text));
    }

    void alignsLinesInSideBySideComparison()
    {
        const auto settings = [](const char* text, const char* flag) {
            lab::NodeSettings result;
            result.files.push_back({.path = "/etc/x.yml", .text = text, .given = {}});
            result.flags = {flag};
            return result;
        };
        const auto same = compareSettings(settings("a: 1\nb: 2\n", "--x"), settings("a: 1\nb: 2\n", "--x"));
        QCOMPARE(same.differences, 0);
        const auto sides = compareSettings(settings("1\n2\n3\n4\n5\n6\n7\n8\n9\nleft\nend\n", "--x"),
            settings("1\n2\n3\n4\n5\n6\n7\n8\n9\nright\nmore\nend\n", "--x"));
        QCOMPARE(sides.differences, 1);
        QCOMPARE(sides.left.size(), sides.right.size());
        const auto at = sides.left.indexOf(SideBySideLine{QStringLiteral("left"), true});
        QVERIFY(at > 0);
        QCOMPARE(sides.right[at].text, QStringLiteral("right"));
        QCOMPARE(sides.right[at + 1].text, QStringLiteral("more"));
        QCOMPARE(sides.left[at + 2].text, QStringLiteral("end"));
        QCOMPARE(sides.right[at + 2].text, QStringLiteral("end"));
        QVERIFY2(sides.left.first().text.contains(u"identical"), "what is far from a difference is left out");

        const auto sample = test::sampleSnapshot();
        const auto pairs = projectorContentChoices(*sample);
        QCOMPARE(pairs.size(), 6); // the cluster-wide views, plus nodes and configurations for both server kinds
        const auto nodes = compareNodes(sample->nodes[0], sample->nodes[1]);
        QVERIFY(nodes.differences >= 1);
    }

    /// Steps through a presented lesson with the keys that a presentation remote sends.
    void stepsThroughLessonByKeyboard()
    {
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.open(QStringLiteral("lose-one-prometheus"));
        QVERIFY2(teacher.reaches(QStringLiteral("predict")), teacher.story());
        teacher.key(Qt::Key_F5);
        auto* stage = lab.window().teaching().stage();
        QVERIFY(stage);
        auto& presenter = stage->presenter();
        auto& projector = stage->projector();
        stage->notes().resize(1440, 900);
        projector.setWindowState(Qt::WindowNoState);
        projector.resize(1440, 900);
        const auto text = [&] { return presenter.shown() ? sceneTextsOf(*presenter.shown()).caption : QString(); };
        const auto press = [&](Qt::Key key) { QTest::keyClick(&projector, key); };
        QVERIFY(teacher.waitFor([&] { return text().startsWith(u"Who tells you"); }));
        QVERIFY2(lab.window().controller().isPaused(), "the lab waits for the teacher");
        const auto advancesTo = [&](const QString& expectedPrefix, Qt::Key key = Qt::Key_Space) {
            const int index = presenter.shownIndex();
            press(key);
            return teacher.waitFor([&] { return presenter.shownIndex() > index; }) && text().startsWith(expectedPrefix);
        };
        QVERIFY2(advancesTo(QStringLiteral("With two Prometheus")), qPrintable(text()));
        QVERIFY2(advancesTo(QStringLiteral("How many notifications")), qPrintable(text()));
        QVERIFY2(advancesTo(QStringLiteral("We will stop prometheus-2"), Qt::Key_PageDown), qPrintable(text()));
        QVERIFY2(advancesTo(QStringLiteral("A scrape has failed")), qPrintable(text()));
        QCOMPARE(presenter.shown()->scene.lead, std::string("We stopped prometheus-2."));
        QVERIFY2(advancesTo(QStringLiteral("The alert is pending")), qPrintable(text()));
        QVERIFY2(advancesTo(QStringLiteral("The alert is firing")), qPrintable(text()));
        QVERIFY(teacher.waitFor([&] { return !presenter.visibleMessages().empty(); }));
        const auto stateOfSurvivor = [&] {
            return projector.topologyView()->state().tokens.at("prometheus-1").at(0).briefStatus;
        };
        QCOMPARE(stateOfSurvivor(), "firing");
        QVERIFY2(presenter.visibleMessages().back().isHeld, "it hangs in the air until the next press");
        stage->notes().show();
        QCOMPARE(
            stage->notes().findChild<QLabel*>("notesPrivacy")->text(), "one screen: the audience sees these notes");
        saveScreenshots(*stage, QStringLiteral("present"));

        const auto cardHeight = [&] { return projector.topologyView()->cardRect("prometheus-1").height(); };
        const qreal normalHeight = cardHeight();
        for (int i = 0; i < 3; ++i)
            press(Qt::Key_Plus);
        QVERIFY(cardHeight() > 1.2 * normalHeight);
        test::saveScreenshot(projector, QStringLiteral("present-larger"));
        press(Qt::Key_0);

        press(Qt::Key_PageUp);
        QVERIFY(text().startsWith(u"The alert is pending"));
        QCOMPARE(stateOfSurvivor(), "pending");
        const auto isAlert = [](const MovingGlyph& message) { return message.layer == lab::LinkLayer::Alert; };
        QVERIFY2(std::ranges::none_of(presenter.visibleMessages(), isAlert), "no alert was on its way then");
        press(Qt::Key_Space);
        QVERIFY(text().startsWith(u"The alert is firing"));
        QVERIFY(lab.window().controller().isPaused());
        press(Qt::Key_B);
        QVERIFY(presenter.isBlack());
        press(Qt::Key_Space);
        QVERIFY2(!presenter.isBlack() && text().startsWith(u"The alert is firing"), "light, and the same scene");

        press(Qt::Key_S);
        QVERIFY(projector.pair() && projector.pair()->overview == ProjectorContent::Overview::Story);
        test::saveScreenshot(projector, QStringLiteral("present-story"));
        press(Qt::Key_S);
        QVERIFY(projector.pair());
        QVERIFY(projector.pairView()->isVisible());
        test::saveScreenshot(projector, QStringLiteral("present-two-nodes"));
        while (projector.pair() && !projector.pair()->comparesConfigurations)
            press(Qt::Key_S);
        QVERIFY(teacher.waitFor([&] { return !projector.pairView()->sides().left.isEmpty(); }));
        test::saveScreenshot(projector, QStringLiteral("present-two-configurations"));
        while (projector.pair())
            press(Qt::Key_S);

        QVERIFY2(advancesTo(QStringLiteral("alertmanager-1 has notified")), qPrintable(text()));
        QVERIFY2(advancesTo(QStringLiteral("Both Alertmanagers had the alert")), qPrintable(text()));
        QCOMPARE(presenter.shown()->scene.step, 1);
        test::saveScreenshot(projector, QStringLiteral("present-takeaway"));
        press(Qt::Key_Escape);
        QVERIFY2(!stage->notes().isVisible() && lab.window().teaching().stage(), "with one screen the notes go first");
        press(Qt::Key_Escape);
        QVERIFY(!lab.window().teaching().stage());
        QCOMPARE(Theme::instance().mode(), Theme::Mode::Light);
    }

    void keepsWindowThemeAfterPresentation_data()
    {
        QTest::addColumn<QString>("keys"); // t toggles the projector's theme; T (Ctrl+T) toggles the window's
        QTest::addColumn<bool>("isDark");
        QTest::newRow("nothing was chosen") << "" << false;
        QTest::newRow("the projector's end with the lesson") << "t" << false;
        QTest::newRow("the window's stay") << "T" << true;
        QTest::newRow("chosen, then the projector's again") << "Tt" << true;
        QTest::newRow("dark for the projector, then light for all") << "tT" << false;
        QTest::newRow("as it was") << "TT" << false;
    }

    void keepsWindowThemeAfterPresentation()
    {
        QFETCH(QString, keys);
        QFETCH(bool, isDark);
        Theme::instance().apply(Theme::Mode::Light);
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        QVERIFY2(teacher.waitFor([&] { return teacher.snapshot() != nullptr; }), teacher.story());
        lab.window().teaching().present();
        auto* stage = lab.window().teaching().stage();
        QVERIFY(stage);
        for (const auto key : keys)
            QTest::keyClick(&stage->projector(), Qt::Key_T, key == u'T' ? Qt::ControlModifier : Qt::NoModifier);
        QTest::keyClick(&stage->projector(), Qt::Key_Escape);
        QVERIFY(!lab.window().teaching().stage());
        QCOMPARE(Theme::instance().mode(), isDark ? Theme::Mode::Dark : Theme::Mode::Light);
        Theme::instance().apply(Theme::Mode::Light);
    }

    void jumpsToChosenStep()
    {
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(teacher.waitFor([&] { return teacher.snapshot() && teacher.snapshot()->guide.currentStep == 0; }),
            teacher.story());
        teacher.key(Qt::Key_F5);
        auto* stage = lab.window().teaching().stage();
        QVERIFY(stage);
        Q_EMIT stage->notes().stepRequested(1);
        QVERIFY2(teacher.waitFor([&] {
            const auto* shown = stage->presenter().shown();
            return shown && shown->scene.step == 1;
        }),
            teacher.story());
        QVERIFY(lab.window().controller().isPaused());
    }

    void savesSlidesInTheBackground()
    {
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        const QTemporaryDir folder;
        const auto& options = lab.window().controller().options();
        saveSlidesTo(
            folder.filePath("slides.pdf"), {.talk = planLabTalk(options.labFolder, options.timing)}, &lab.window());
        QVERIFY(lab.window().findChild<QWidget*>("slidesProgress")->isVisible());
        QVERIFY(teacher.waitFor([&] { return lab.window().findChild<QMessageBox*>() != nullptr; }));
        QCOMPARE(lab.window().findChild<QMessageBox*>()->text(), "Saved 13 slides as slides.pdf.");
        QVERIFY(QFile::exists(folder.filePath("slides.pdf")));
        QCOMPARE(Theme::instance().mode(), Theme::Mode::Light);
    }

    static void showsNotesThatMatchNothing()
    {
        auto stored = LessonNotes::load(readLesson(test::LabWindow::labs().toStdString() + "/ghost", {}));
        QVERIFY(stored.write("step/removed", "Tell the story of the night shift."));
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.open(QStringLiteral("ghost"));
        QVERIFY(teacher.waitFor([&] { return teacher.snapshot() != nullptr; }));
        teacher.key(Qt::Key_F5);
        const auto* label = lab.window().teaching().stage()->notes().findChild<QLabel*>("notesText");
        QVERIFY(teacher.waitFor([&] { return lab.window().teaching().stage()->presenter().shown() != nullptr; }));
        QVERIFY2(label->text().contains("match no part") && label->text().contains("night shift"),
            qPrintable(label->text()));
        QVERIFY(stored.write("step/removed", {}));
    }

    void savesEditedNotes()
    {
        test::LabWindow lab;
        test::Student teacher(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(teacher.waitFor([&] { return teacher.snapshot() && teacher.snapshot()->guide.currentStep == 0; }),
            teacher.story());
        teacher.key(Qt::Key_F5);
        auto& notes = lab.window().teaching().stage()->notes();
        const auto& presenter = lab.window().teaching().stage()->presenter();
        QVERIFY(teacher.waitFor([&] { return presenter.shown() != nullptr; }));
        notes.show();
        auto* edit = notes.findChild<QPushButton*>(QStringLiteral("editNotes"));
        auto* editor = notes.findChild<QPlainTextEdit*>(QStringLiteral("notesEditor"));
        edit->click();
        editor->setPlainText(QStringLiteral("Ask them: **who tells whom?**"));
        QTest::keyClick(editor, Qt::Key_Escape);
        const auto key = QString::fromStdString(presenter.shown()->scene.noteKeys.back());
        QCOMPARE(LessonNotes::load(presenter.lesson()).noteFor(key), QStringLiteral("Ask them: **who tells whom?**"));
        edit->click();
        editor->clear();
        edit->click();
        QVERIFY(LessonNotes::load(presenter.lesson()).noteFor(key).isEmpty());
    }

private:
    static void saveScreenshots(PresentationWindows& stage, const QString& name)
    {
        const std::array themes{std::pair(Theme::Mode::Projector, "projector"), std::pair(Theme::Mode::Dark, "dark"),
            std::pair(Theme::Mode::Light, "light")}; // last, so that it remains the window's theme
        for (const auto& [mode, themeName] : themes) {
            Theme::instance().apply(mode);
            test::saveScreenshot(stage.projector(), name + u'-' + QLatin1String(themeName));
            test::saveScreenshot(stage.notes(), name + QStringLiteral("-notes-") + QLatin1String(themeName));
        }
        Theme::instance().apply(Theme::Mode::Projector);
        stage.projector().resize(1024, 768);
        test::saveScreenshot(stage.projector(), name + QStringLiteral("-small"));
        stage.projector().resize(1440, 900);
    }
};

HALAB_TEST(PresentTest, "present")
#include "present_test.moc"
