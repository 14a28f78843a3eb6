// Tests the embedded mode (?embed) at sizes typical of an iframe in a blog.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "gui/kit/platform/frame.h"
#include "gui/kit/widgets/accessibility/tab_chain.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/shell/opening/link_controller.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/run_header_bar.h"
#include "support/registry.h"

#include <QMenuBar>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class EmbedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init()
    {
        QSettings().clear();
        QSettings().setValue("details", false);
        setEmbedded(true);
    }
    void cleanup() { setEmbedded(false); }

    void showsTopologyAndGuideWithInspectorOnDemand_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("phone") << QSize(360, 480);
        QTest::newRow("column") << QSize(640, 520);
        QTest::newRow("wide") << QSize(900, 560);
    }
    void showsTopologyAndGuideWithInspectorOnDemand()
    {
        QFETCH(const QSize, size);
        const auto name = QStringLiteral("embed-") + QTest::currentDataTag();
        LabWindow lab(size);
        lab.window().setFixedSize(size); // like an iframe
        Student student(lab.window());
        QVERIFY(student.find<QLabel>("embedLack") && !lab.window().homePage()->isVisible());
        lab.picture(name + "-empty");

        lab.open("silence-sync");
        lab.picture(name);
        auto& page = lab.page();
        const auto showsBoth = [&] { return page.topology()->isVisible() && page.guide()->isVisible(); };
        QVERIFY(showsBoth());
        QVERIFY(!page.header()->isVisible() && !page.panes()->tabs()->isVisible() && !page.bottomPane()->isVisible());
        QVERIFY(lab.window().findChildren<QMenuBar*>().isEmpty());
        QCOMPARE(test::findClippedWidgets(lab.window()), QStringList());

        student.clickNode("alertmanager-2");
        lab.picture(name + "-actions");
        QCOMPARE(test::findClippedWidgets(lab.window()), QStringList());
        student.click(student.find("inspect"));
        lab.picture(name + "-node");
        QVERIFY(page.inspector()->isVisible());
        QCOMPARE(test::findClippedWidgets(lab.window()), QStringList());
        student.click(page.panes()->tabs()->button("picture"));
        QVERIFY(showsBoth());
        student.click(student.find<QToolButton>("embedPause"));
        QVERIFY(lab.window().controller().isPaused());

        Theme::instance().apply(Theme::Mode::Dark);
        lab.window().setFixedSize(size);
        lab.open("lose-one-prometheus");
        lab.picture(name + "-dark");
        QCOMPARE(test::findClippedWidgets(lab.window()), QStringList());
        Theme::instance().apply(Theme::Mode::Light);
    }

    void sharedLinkShowsTopology_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("hasSteps");
        QTest::newRow("step") << QSize(360, 480) << true;
        QTest::newRow("cluster") << QSize(900, 560) << false;
        QTest::newRow("moment") << QSize(640, 520) << true;
        QTest::newRow("finding") << QSize(360, 480) << true;
    }
    void sharedLinkShowsTopology()
    {
        QFETCH(const QSize, size);
        const QString kind = QTest::currentDataTag();
        QFile file(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/files/links/" + kind + "-1.halablink");
        QVERIFY(file.open(QIODevice::ReadOnly));
        LabWindow lab(size);
        lab.window().setFixedSize(size);
        lab.window().links().open(QString::fromUtf8(file.readAll()));
        auto& pages = lab.window().pages();
        QVERIFY(test::waitFor([&] { return pages.isOverlayShown() || lab.page().snapshot(); }));
        lab.picture("embed-link-" + kind);
        Student(lab.window()).key(Qt::Key_Escape); // must not leave the page
        const auto* panes = pages.currentWidget()->findChild<LabPanes*>();
        QVERIFY(panes && panes->isVisible() && panes->showsTopology());
        QTEST(panes->showsGuide(), "hasSteps");
        QVERIFY(!pages.currentWidget()->findChild<RunHeaderBar*>()->isVisible());
        QCOMPARE(test::findClippedWidgets(lab.window()), QStringList());
    }

    /// Lists the pages on which to walk the tab order in both directions. isAtEndOfTabChain() must be true only at the
    /// last widget before the focus wraps around.
    void detectsBothEndsOfTabOrder_data()
    {
        QTest::addColumn<bool>("embedded");
        QTest::addColumn<QString>("exercise");
        QTest::newRow("embedded") << true << "silence-sync";
        QTest::newRow("the whole page") << false << "silence-sync";
        QTest::newRow("the start page") << false << "";
    }
    void detectsBothEndsOfTabOrder()
    {
        QFETCH(const bool, embedded);
        QFETCH(const QString, exercise);
        setEmbedded(embedded);
        LabWindow lab({900, 560});
        if (!exercise.isEmpty())
            lab.open(exercise);
        Student student(lab.window());
        student.rest();
        for (const bool isForward : {true, false}) {
            lab.window().takeKeyboardFocus(isForward);
            QList<QWidget*> stops;
            for (bool isEnd = false; !stops.contains(QApplication::focusWidget());) {
                QVERIFY2(!isEnd, "the end came before the last stop");
                stops << QApplication::focusWidget();
                lab.page().updateTabOrder(); // as on each Tab key; selecting a node has rebuilt the tabs
                isEnd = isAtEndOfTabChain(lab.window(), isForward);
                student.key(isForward ? Qt::Key_Tab : Qt::Key_Backtab);
                QCOMPARE(QApplication::focusWidget() == stops.first(), isEnd);
            }
            QVERIFY(stops.size() > 3);
        }
    }
};

HALAB_TEST(EmbedTest, "embed")

#include "embed_test.moc"
