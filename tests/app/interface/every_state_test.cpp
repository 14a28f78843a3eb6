// Takes the window through its main pages and dialogs, and tests that nothing is clipped. Runs in each language, at the
// size of a small laptop, with normal and large text. Saves a screenshot of each state as LANGUAGE-TEXTSCALE-STATE.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "app/teach/sample_class.h"
#include "common/language.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/export/export_page.h"
#include "gui/teach/classroom/seats/seat_grid.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/projector_view.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QDialog>
#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace every_state {

constexpr QSize laptopSize(1280, 800);

/// A test helper that owns an application window. Tests put the window into various UI states, and this class collects
/// the layout problems of each state.
class LayoutTour {
public:
    explicit LayoutTour(QString name)
        : lab(laptopSize)
        , student(lab.window())
        , m_screenshotPrefix(std::move(name))
    {
    }

    /// Saves a screenshot named after `state` and appends any layout problems to `problems`.
    void inspect(const QString& state) { inspect(state, lab.window()); }
    void inspect(const QString& state, QWidget& window)
    {
        student.rest();
        const auto clippedWidgets = test::findClippedWidgets(window);
        test::saveScreenshot(window, m_screenshotPrefix + u'-' + state);
        for (const auto& problem : clippedWidgets + test::findTextPaintProblems(window))
            problems << state + QStringLiteral(": ") + problem;
    }

    /// Runs `command`, inspects the dialog that it opens, and closes the dialog.
    void inspectDialog(const QString& state, const std::function<void()>& command)
    {
        command();
        QDialog* dialog = nullptr;
        QVERIFY2(student.waitFor([&] { return (dialog = student.find<QDialog>({})) != nullptr; }), qPrintable(state));
        inspect(state, *dialog);
        dialog->reject();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        student.comeBack();
    }

    LabWindow lab;
    Student student;
    QStringList problems;

private:
    QString m_screenshotPrefix;
};

} // namespace every_state

using every_state::LayoutTour;

class EveryStateTest : public QObject {
    Q_OBJECT

    static void visitStartPages(LayoutTour& tour)
    {
        auto& window = tour.lab.window();
        tour.inspect(QStringLiteral("home"));
        tour.inspectDialog(QStringLiteral("where"), [&] { tour.student.key(Qt::Key_F1); });
        tour.inspectDialog(QStringLiteral("keys"), [&] { tour.student.key(Qt::Key_F1, Qt::ShiftModifier); });
        tour.inspectDialog(QStringLiteral("class-open"), [&] { window.teaching().openClass(); });
        tour.inspectDialog(QStringLiteral("class-join"), [&] { window.teaching().joinClass(); });
        window.labOpener().showClusterPage();
        tour.inspect(QStringLiteral("cluster-new"));
        window.goHome();
    }

    static void solveStep(LayoutTour& tour) { QVERIFY2(tour.student.getsStepSolved(), tour.student.story()); }

    /// Visits an exercise in the default student view, from the first step to hints and questions.
    static void visitSimplifiedView(LayoutTour& tour)
    {
        auto& window = tour.lab.window();
        auto& controller = window.controller();
        tour.lab.open(QStringLiteral("lose-one-prometheus"));
        tour.inspect(QStringLiteral("simple-first"));
        solveStep(tour);
        tour.inspect(QStringLiteral("simple-done"));
        tour.student.click(tour.student.find(QStringLiteral("nextStep")));
        controller.showHint(0);
        tour.lab.page().guide()->askToSolve();
        tour.inspect(QStringLiteral("simple-help"));
        solveStep(tour);
        tour.student.click(tour.student.find(QStringLiteral("nextStep")));
        tour.inspect(QStringLiteral("simple-question"));
        tour.student.clickNode(QStringLiteral("alertmanager-2"));
        tour.inspect(QStringLiteral("simple-node"));
        tour.inspectDialog(QStringLiteral("start-over"), [&] { tour.lab.page().confirmRestart(); });
    }

    /// Visits every inspector tab of a Prometheus, an Alertmanager, a receiver and the cluster. Also opens the silence
    /// dialog.
    static void visitInspectorTabs(LayoutTour& tour)
    {
        auto& page = tour.lab.page();
        for (const char* name : {"prometheus-1", "alertmanager-1", "webhook", ""}) {
            const auto node = QString::fromLatin1(name);
            page.select(node);
            page.showPage(QStringLiteral("node"));
            for (const auto& entry : inspectorPages()) {
                if (!page.inspector()->tabs()->button(entry.id))
                    continue;
                page.inspector()->tabs()->setCurrent(entry.id);

                tour.inspect(QStringLiteral("node-%1-%2").arg(node.isEmpty() ? QStringLiteral("all") : node, entry.id));
            }
        }
        page.select(QStringLiteral("alertmanager-1"));
        page.inspector()->tabs()->setCurrent(QStringLiteral("silences"));
        tour.inspectDialog(
            QStringLiteral("silence"), [&] { tour.student.click(tour.student.find(QStringLiteral("newSilence"))); });
    }

    static void visitDetailedView(LayoutTour& tour)
    {
        auto& page = tour.lab.page();
        page.setDetails(true);
        for (const char* id : {"picture", "sequence", "events"}) {
            page.showPage(QString::fromLatin1(id));
            tour.inspect(QStringLiteral("details-") + QString::fromLatin1(id));
        }
        page.showPage(QStringLiteral("picture"));
        page.run()->toggleTable();
        tour.inspect(QStringLiteral("details-table"));
        page.run()->toggleTable();
        visitInspectorTabs(tour);
        page.showPage(QStringLiteral("sequence"));
        page.rewind()->playhead().goTo(tour.student.snapshot()->now - std::chrono::seconds{3});
        tour.inspect(QStringLiteral("details-past"));
        page.rewind()->playhead().goLive();
    }

    /// Visits the pages that cover a running lab: explanation, export and presentation.
    static void visitOverlayPages(LayoutTour& tour)
    {
        auto& window = tour.lab.window();
        window.explainer().explain();
        tour.inspect(QStringLiteral("story"));
        window.labExport().show();
        const auto hasPage = [&] { return window.labExport().page() && window.labExport().page()->isVisible(); };
        QVERIFY(tour.student.waitFor(hasPage));
        QVERIFY(tour.student.waitFor([&] { return window.labExport().page()->isUpToDate(); }));
        tour.inspect(QStringLiteral("export"));
        tour.student.click(tour.student.find(QStringLiteral("tab:file"), window.labExport().page()));
        tour.inspect(QStringLiteral("export-files"));
        window.goHome();
        window.teaching().present();
        auto* stage = window.teaching().stage();
        QVERIFY(stage);
        stage->projector().setWindowState(Qt::WindowNoState);
        stage->projector().resize(every_state::laptopSize);
        tour.inspect(QStringLiteral("projector"), stage->projector());
        stage->notes().resize(every_state::laptopSize);
        stage->notes().show();
        tour.inspect(QStringLiteral("notes"), stage->notes());
        window.teaching().endPresentation();
        tour.student.comeBack();
        window.controller().setPaused(false);
    }

    static void visitFinishAndRecording(LayoutTour& tour)
    {
        auto& window = tour.lab.window();
        QVERIFY2(tour.student.getsSolvedUpTo(QStringLiteral("finished")), tour.student.story());
        tour.inspect(QStringLiteral("details-end"));
        tour.lab.page().setDetails(false);
        tour.inspect(QStringLiteral("simple-end"));
        QByteArray bytes;
        window.controller().fetchRecording(&window, [&](const QByteArray& file) { bytes = file; });
        QVERIFY(tour.student.waitFor([&] { return !bytes.isEmpty(); }));
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("run.halab")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
        file.close();
        window.runFiles().open(file.fileName());
        tour.inspect(QStringLiteral("recording"));
        window.goHome();
        window.goHome();
        tour.inspect(QStringLiteral("home-begun"));
    }

    static void visitCustomCluster(LayoutTour& tour)
    {
        auto& window = tour.lab.window();
        window.labOpener().openCluster(clusterFromCounts({}));
        const auto isReady = [&] { return tour.student.snapshot() && tour.student.snapshot()->guide.ready; };
        QVERIFY2(tour.student.hurryUntil(isReady), tour.student.story());
        tour.inspect(QStringLiteral("cluster"));
        tour.lab.page().cluster()->setFirePanelVisible(true);
        tour.inspect(QStringLiteral("cluster-fire"));
        window.controller().close();
    }

    static void visitLoadError(LayoutTour& tour)
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("lab.yaml")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("halab: 1\nid: broken\ncolour: red\n") > 0);
        file.close();
        tour.lab.window().openFolder(folder.path(), {});
        tour.inspect(QStringLiteral("failure"));
    }

    static void visitClassPage(LayoutTour& tour)
    {
        ClassHost desk;
        ClassPage page(desk);
        test::openFilledClass(desk, page);
        page.resize(every_state::laptopSize);
        page.grid()->selectSeats({9});
        tour.inspect(QStringLiteral("class"), page);
        page.toggleTable();
        tour.inspect(QStringLiteral("class-table"), page);
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanup()
    {
        Theme::instance().setTextScale(1);
        applyLanguage(QStringLiteral("en"));
        QSettings().clear();
    }

    void nothingIsClipped_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<int>("text");
        for (const auto& language : availableLanguages())
            for (const int text : {100, 150})
                if (test::isWholeSweep() || (text == 100) == (language.code == u"en")) // translations are longer
                    QTest::addRow("%s-%d", qPrintable(language.code), text) << language.code << text;
    }

    void nothingIsClipped()
    {
        QFETCH(QString, language);
        QFETCH(int, text);
        applyLanguage(language);
        QSettings().clear();
        QSettings().setValue(QStringLiteral("details"), false);
        Theme::instance().setTextScale(text / 100.0);
        LayoutTour tour(QStringLiteral("%1-%2").arg(language).arg(text));
        for (auto* visit : {visitStartPages, visitSimplifiedView, visitDetailedView, visitOverlayPages,
                 visitFinishAndRecording, visitCustomCluster, visitLoadError, visitClassPage}) {
            visit(tour);
            if (QTest::currentTestFailed())
                return;
        }
        QVERIFY2(tour.problems.isEmpty(), qPrintable(QStringLiteral("cut:\n") + tour.problems.join(u'\n')));
    }
};

HALAB_TEST(EveryStateTest, "every_state")
#include "every_state_test.moc"
