// Solves labs step by step in the window and saves screenshots in three sizes and both themes, so that authors can see
// a lab as students do. Logs any clipped text in the guide.
//
// HALAB_PICTURES="rolling-upgrade ghost" captures every step and the debrief of those labs. HALAB_PICTURES=all captures
// an overview of every lab: its first view, main step and end. That exceeds QtTest's time limit, so also set
// QTEST_FUNCTION_TIMEOUT=900000. The default is an overview of the first exercise. HALAB_DETAILS=1 selects the detailed
// view.

#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "common/node_state/state_history.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/views/sequence/step_timeline_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/caption_strip.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/sweep.h"

#include <QPushButton>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class LabScreenshotsTest : public QObject {
    Q_OBJECT

    static void saveScreenshots(LabWindow& lab, const QString& name)
    {
        for (const QSize size : {QSize(1440, 900), QSize(1366, 768), QSize(1024, 640)}) {
            lab.window().resize(size);
            lab.pictures(name + QStringLiteral("-%1").arg(size.width()));
            for (const auto& line : test::findTextPaintProblems(*lab.page().guide()))
                qWarning().noquote() << name << size.width() << line;
        }
        lab.window().resize(1440, 900);
    }

    /// Returns the ID of the step with the most points.
    static QString mainStep(const lab::GuideView& guide)
    {
        const auto highest = std::ranges::max_element(guide.steps, {}, &lab::StepView::points);
        return highest == guide.steps.end() ? QString() : QString::fromStdString(highest->id);
    }

    /// Returns the index of the step that shows what the lab is about: the first experiment after its first prediction,
    /// or else the step with the most points.
    static int keyStep(const lab::GuideView& guide)
    {
        const auto& steps = guide.steps;
        const auto step =
            std::find_if_not(std::ranges::find_if(steps, [](const auto& step) { return step.kind.isPrediction; }),
                steps.end(), onlyAsksQuestions);
        return int(
            (step == steps.end() ? std::ranges::max_element(steps, {}, &lab::StepView::points) : step) - steps.begin());
    }

private Q_SLOTS:
    void initTestCase()
    {
        test::shareDrillRuns();
        LabWindow::useOwnSettings();
    }

    void capturesLabSteps_data()
    {
        QTest::addColumn<bool>("isOverviewOnly");
        auto names = qEnvironmentVariable("HALAB_PICTURES").split(u' ', Qt::SkipEmptyParts);
        const bool isOverviewOnly = names.isEmpty() || names.front() == u"all";
        if (names.isEmpty())
            names << QStringLiteral("silence-sync");
        else if (isOverviewOnly)
            names = halab::test::guidedLabs();
        for (const auto& name : std::as_const(names))
            QTest::newRow(qPrintable(name)) << isOverviewOnly;
    }

    void capturesLabSteps()
    {
        QFETCH(bool, isOverviewOnly);
        const auto name = QString::fromLatin1(QTest::currentDataTag());
        QSettings().clear();
        QSettings().setValue(QStringLiteral("details"), qEnvironmentVariableIsSet("HALAB_DETAILS"));
        LabWindow lab;
        lab.open(name);
        Student student(lab.window());
        const auto first = student.step(), main = mainStep(student.snapshot()->guide);
        for (auto step = first; step != u"finished"; step = student.step()) {
            if (!isOverviewOnly || step == first)
                saveScreenshots(lab, name + u'-' + step);
            QVERIFY2(student.getsStepSolved(), student.story());
            if (auto* next = student.find<QPushButton>(QStringLiteral("nextStep"))) {
                if (!isOverviewOnly || step == main)
                    saveScreenshots(lab, name + u'-' + step + QStringLiteral("-done"));
                student.click(next);
            }
        }
        while (auto* next = student.find<QPushButton>(QStringLiteral("nextStep")))
            student.click(next);
        saveScreenshots(lab, name + QStringLiteral("-finished"));
    }

    void capturesKeyMoment_data() { capturesLabSteps_data(); }

    /// Saves the end of the key step without any text of the lesson, as key-window-LAB and key-projector-LAB. A reader
    /// who does not know the lab should be able to say from either what happened.
    void capturesKeyMoment()
    {
        const auto name = QString::fromLatin1(QTest::currentDataTag());
        const auto save = [&](QWidget& widget, const QRect& area, const char* view) {
            QVERIFY(widget.grab(area).save(
                QString("%1/key-%2-%3.png").arg(qEnvironmentVariable("HALAB_SCREENSHOTS", "."), view, name)));
        };
        QSettings().clear();
        QSettings().setValue(QStringLiteral("details"), false);
        LabWindow lab({1366, 768});
        lab.open(name);
        Student student(lab.window());
        const int key = keyStep(student.snapshot()->guide);
        lab.window().teaching().present();
        auto& presenter = lab.window().teaching().stage()->presenter();
        auto& projector = lab.window().teaching().stage()->projector();
        projector.showNormal();
        projector.resize(1440, 900);
        QVERIFY(student.waitFor([&] { return presenter.shown() != nullptr; }));
        while (presenter.shown()->scene.step <= key && !presenter.isOver()) {
            const int index = presenter.shownIndex();
            presenter.next();
            QVERIFY2(student.waitFor([&] { return presenter.shownIndex() > index; }), student.story());
        }
        presenter.back();
        projector.setPair(ProjectorContent{.overview = ProjectorContent::Overview::Topology});
        const auto refresh = [&](QWidget& widget) { // the views update when they are shown
            widget.hide();
            widget.show();
            student.rest();
        };
        refresh(projector);
        save(projector, projector.topologyView()->geometry(), "projector");

        Theme::instance().apply(Theme::Mode::Light);
        refresh(*lab.page().bottomPane());
        lab.page().findChild<CaptionStrip*>()->hide();
        save(*lab.page().bottomPane()->parentWidget(), lab.page().bottomPane()->parentWidget()->rect(), "window");
    }
};

HALAB_TEST(LabScreenshotsTest, "lab_pictures")
#include "lab_pictures_test.moc"
