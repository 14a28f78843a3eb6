// Tests that nothing is clipped in any state of the window, in each language, at the size of a small laptop with normal
// and large text. Saves a screenshot of each state as LANGUAGE-TEXTSCALE-STATE.

#include "app/clipped.h"
#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "app/sample_class.h"
#include "common/language.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/export/export_page.h"
#include "gui/teach/classroom/seat_grid.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/projector_view.h"
#include "gui/teach/present/stage.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/panes/run_panes.h"
#include "support/registry.h"

#include <QDialog>
#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace every_state {

constexpr QSize laptop(1280, 800);

/// A window that is taken through its states. Collects the layout problems of each.
class Tour {
public:
    explicit Tour(QString name)
        : lab(laptop)
        , student(lab.window())
        , m_name(std::move(name))
    {
    }

    /// Saves a screenshot named after `state` and appends any layout problems to `problems`.
    void look(const QString& state) { look(state, lab.window()); }
    void look(const QString& state, QWidget& window)
    {
        student.rest();
        const auto cut = test::clipped(window);
        test::saveScreenshot(window, m_name + u'-' + state);
        for (const auto& one : cut + test::badlyPainted(window))
            bad << state + QStringLiteral(": ") + one;
    }

    /// Runs `command`, inspects the dialog that it opens, and closes the dialog.
    void lookAtDialog(const QString& state, const std::function<void()>& command)
    {
        command();
        QDialog* dialog = nullptr;
        QVERIFY2(student.waitFor([&] { return (dialog = student.find<QDialog>({})) != nullptr; }), qPrintable(state));
        look(state, *dialog);
        dialog->reject();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        student.comeBack();
    }

    LabWindow lab;
    Student student;
    QStringList bad;

private:
    QString m_name;
};

} // namespace every_state

using every_state::Tour;

class EveryStateTest : public QObject {
    Q_OBJECT

    static void outside(Tour& tour)
    {
        auto& window = tour.lab.window();
        tour.look(QStringLiteral("home"));
        tour.lookAtDialog(QStringLiteral("where"), [&] { tour.student.key(Qt::Key_F1); });
        tour.lookAtDialog(QStringLiteral("keys"), [&] { tour.student.key(Qt::Key_F1, Qt::ShiftModifier); });
        tour.lookAtDialog(QStringLiteral("class-open"), [&] { window.teaching().openClass(); });
        tour.lookAtDialog(QStringLiteral("class-join"), [&] { window.teaching().joinClass(); });
        window.labs().showClusterPage();
        tour.look(QStringLiteral("cluster-new"));
        window.goHome();
    }

    static void next(Tour& tour) { QVERIFY2(tour.student.getsStepSolved(), tour.student.story()); }

    /// Visits an exercise in the default student view, from the first step to hints and questions.
    static void calm(Tour& tour)
    {
        auto& window = tour.lab.window();
        auto& controller = window.controller();
        tour.lab.open(QStringLiteral("lose-one-prometheus"));
        tour.look(QStringLiteral("calm-first"));
        next(tour);
        tour.look(QStringLiteral("calm-done"));
        tour.student.click(tour.student.find(QStringLiteral("nextStep")));
        controller.showHint(0);
        tour.lab.page().guide()->askToSolve();
        tour.look(QStringLiteral("calm-help"));
        next(tour);
        tour.student.click(tour.student.find(QStringLiteral("nextStep")));
        tour.look(QStringLiteral("calm-question"));
        tour.student.clickNode(QStringLiteral("alertmanager-2"));
        tour.look(QStringLiteral("calm-node"));
        tour.lookAtDialog(QStringLiteral("start-over"), [&] { tour.lab.page().askToStartAgain(); });
    }

    /// Visits every inspector tab of each kind of node, and of the cluster.
    static void nodes(Tour& tour)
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

                tour.look(QStringLiteral("node-%1-%2").arg(node.isEmpty() ? QStringLiteral("all") : node, entry.id));
            }
        }
        page.select(QStringLiteral("alertmanager-1"));
        page.inspector()->tabs()->setCurrent(QStringLiteral("silences"));
        tour.lookAtDialog(
            QStringLiteral("silence"), [&] { tour.student.click(tour.student.find(QStringLiteral("newSilence"))); });
    }

    static void details(Tour& tour)
    {
        auto& page = tour.lab.page();
        page.setDetails(true);
        for (const char* id : {"picture", "sequence", "events", "runs"}) {
            page.showPage(QString::fromLatin1(id));
            tour.look(QStringLiteral("details-") + QString::fromLatin1(id));
        }
        page.showPage(QStringLiteral("picture"));
        page.run()->toggleTable();
        tour.look(QStringLiteral("details-table"));
        page.run()->toggleTable();
        nodes(tour);
        page.showPage(QStringLiteral("sequence"));
        page.rewind()->playhead().goTo(tour.student.snapshot()->now - std::chrono::seconds{3});
        tour.look(QStringLiteral("details-past"));
        page.rewind()->playhead().goLive();
    }

    /// Visits the pages that cover a running lab: explanation, export and presentation.
    static void beside(Tour& tour)
    {
        auto& window = tour.lab.window();
        window.explainer().explain();
        tour.look(QStringLiteral("story"));
        window.goHome();
        window.exporting().show();
        const auto hasPage = [&] { return window.exporting().page() && window.exporting().page()->isVisible(); };
        QVERIFY(tour.student.waitFor(hasPage));
        tour.look(QStringLiteral("export"));
        window.goHome();
        window.teaching().present();
        auto* stage = window.teaching().stage();
        QVERIFY(stage);
        stage->projector().setWindowState(Qt::WindowNoState);
        stage->projector().resize(every_state::laptop);
        tour.look(QStringLiteral("projector"), stage->projector());
        stage->notes().resize(every_state::laptop);
        stage->notes().show();
        tour.look(QStringLiteral("notes"), stage->notes());
        window.teaching().endPresentation();
        tour.student.comeBack();
        window.controller().setPaused(false);
    }

    static void end(Tour& tour)
    {
        auto& window = tour.lab.window();
        QVERIFY2(tour.student.getsSolvedUpTo(QStringLiteral("finished")), tour.student.story());
        tour.look(QStringLiteral("details-end"));
        tour.lab.page().setDetails(false);
        tour.look(QStringLiteral("calm-end"));
        QByteArray bytes;
        window.controller().recording(&window, [&](const QByteArray& file) { bytes = file; });
        QVERIFY(tour.student.waitFor([&] { return !bytes.isEmpty(); }));
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("run.halab")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
        file.close();
        window.runs().open(file.fileName());
        tour.look(QStringLiteral("recording"));
        window.goHome();
        window.goHome();
        tour.look(QStringLiteral("home-begun"));
    }

    static void cluster(Tour& tour)
    {
        auto& window = tour.lab.window();
        window.labs().openCluster(builtCluster({}));
        const auto isThere = [&] { return tour.student.snapshot() && tour.student.snapshot()->guide.ready; };
        QVERIFY2(tour.student.hurryUntil(isThere), tour.student.story());
        tour.look(QStringLiteral("cluster"));
        tour.lab.page().cluster()->showFire(true);
        tour.look(QStringLiteral("cluster-fire"));
        window.controller().close();
    }

    static void failure(Tour& tour)
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("lab.yaml")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("halab: 1\nid: broken\ncolour: red\n") > 0);
        file.close();
        tour.lab.window().openFolder(folder.path(), {});
        tour.look(QStringLiteral("failure"));
    }

    static void aClass(Tour& tour)
    {
        ClassDesk desk;
        ClassPage page(desk);
        test::openFilledClass(desk, page);
        page.resize(every_state::laptop);
        page.grid()->choose({9});
        tour.look(QStringLiteral("class"), page);
        page.toggleTable();
        tour.look(QStringLiteral("class-table"), page);
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanup()
    {
        Theme::instance().setTextScale(1);
        speak(QStringLiteral("en"));
        QSettings().clear();
    }

    void nothingIsCut_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<int>("text");
        for (const auto& language : languages())
            for (const int text : {100, 150})
                QTest::addRow("%s-%d", qPrintable(language.code), text) << language.code << text;
    }

    void nothingIsCut()
    {
        QFETCH(QString, language);
        QFETCH(int, text);
        speak(language);
        QSettings().clear();
        QSettings().setValue(QStringLiteral("details"), false);
        Theme::instance().setTextScale(text / 100.0);
        Tour tour(QStringLiteral("%1-%2").arg(language).arg(text));
        for (auto* part : {outside, calm, details, beside, end, cluster, failure, aClass}) {
            part(tour);
            if (QTest::currentTestFailed())
                return;
        }
        QVERIFY2(tour.bad.isEmpty(), qPrintable(QStringLiteral("cut:\n") + tour.bad.join(u'\n')));
    }
};

HALAB_TEST(EveryStateTest, "every_state")
#include "every_state_test.moc"
