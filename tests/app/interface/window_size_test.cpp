// Tests the window at various screen and text sizes: panes collapse into tabs, nothing is clipped, and the saved
// geometry is restored.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/shell/window_geometry.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QAbstractButton>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QStackedWidget>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;
using Fold = LabPanes::CollapseLevel;

class WindowSizeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup()
    {
        Theme::instance().setTextScale(1);
        Theme::instance().apply(Theme::Mode::Light);
    }

    void fitsGeometryToAvailableScreens_data()
    {
        QTest::addColumn<QRect>("requested");
        QTest::addColumn<QRect>("expected");
        const QRect fitting(100, 100, 1200, 700);
        QTest::newRow("it fits") << fitting << fitting;
        QTest::newRow("too large") << QRect(0, 0, 3000, 1875) << QRect(0, 40, 1440, 830);
        QTest::newRow("off the left") << QRect(-5000, 100, 1200, 700) << QRect(0, 100, 1200, 700);
        QTest::newRow("under the panel") << QRect(0, 800, 1200, 700) << QRect(0, 170, 1200, 700);
        QTest::newRow("its title out of reach") << QRect(10, 0, 1200, 700) << QRect(10, 40, 1200, 700);
        QTest::newRow("on the second screen") << QRect(1500, 100, 800, 500) << QRect(1500, 100, 800, 500);
        QTest::newRow("the second is smaller") << QRect(1500, 100, 1200, 900) << QRect(1440, 40, 1024, 600);
    }

    void fitsGeometryToAvailableScreens()
    {
        QFETCH(QRect, requested);
        QFETCH(QRect, expected);
        const QList<QRect> screens{{0, 0, 1440, 870}, {1440, 0, 1024, 640}};
        QCOMPARE(fitToScreens(requested, screens, 40), expected);
    }

    void restoresSavedGeometry()
    {
        const auto screen = QGuiApplication::primaryScreen()->availableGeometry();
        QRect savedGeometry;
        {
            LabWindow lab(screen.size() / 2);
            lab.window().move(screen.left() + 60, screen.top() + 90);
            savedGeometry = lab.window().geometry();
            lab.window().close();
        }
        MainWindow window(LabWindow::labs());
        restoreWindowGeometry(window);
        QCOMPARE(window.geometry(), savedGeometry);
        QSettings().setValue(
            QStringLiteral("window/place"), QRect(90'000, 90'000, 900, 600)); // on a screen that is no longer connected
        restoreWindowGeometry(window);
        QVERIFY(screen.contains(window.geometry()));
    }

    void collapsesPanesByWindowAndTextSize_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::addColumn<int>("fold");
        test::addSampledRow("large", QSize(1440, 900), 1.0, int(Fold::Nothing));
        test::addSampledRow("laptop", QSize(1366, 768), 1.0, int(Fold::Nothing));
        test::addSampledRow("small", QSize(1024, 640), 1.0, int(Fold::Nothing));
        test::addSampledRow("laptop-125", QSize(1366, 768), 1.25, int(Fold::Nothing));
        test::addSampledRow("small-150", QSize(1024, 640), 1.5, int(Fold::AllButGuide));
        test::addSampledRow("large-200", QSize(1440, 900), 2.0, int(Fold::AllButGuide));
        // QT_FONT_DPI=200 doubles all sizes, which leaves these logical screen sizes.
        test::addSampledRow("large-dpi-200", QSize(692, 432), 1.0, int(Fold::AllButGuide));
        test::addSampledRow("small-dpi-200", QSize(492, 307), 1.0, int(Fold::Everything));
        test::addSampledRow("small-200", QSize(1024, 640), 2.0, int(Fold::Everything));
    }

    /// Verifies the collapse level for each size. Each pane from panesToCheck() must then be displayable without
    /// clipped widgets.
    void collapsesPanesByWindowAndTextSize()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        QFETCH(int, fold);
        Theme::instance().setTextScale(text);
        LabWindow lab(size);
        const auto name = QStringLiteral("fold-") + QString::fromLatin1(QTest::currentDataTag());
        lab.open(QStringLiteral("lose-one-prometheus"));
        Student student(lab.window());
        QCOMPARE(lab.window().size(), size);
        auto& page = lab.page();
        QCOMPARE(int(page.panes()->collapseLevel()), fold);
        page.select(QStringLiteral("alertmanager-2"));
        for (const auto& [id, pane] : panesToCheck(page)) {
            page.showPage(id);
            QVERIFY2(student.waitFor([&, pane = pane] { return pane->isVisible(); }), qPrintable(id));
            student.rest();
            const auto clippedWidgets = test::findClippedWidgets(lab.window());
            lab.pictures(name + u'-' + id);
            QVERIFY2(clippedWidgets.isEmpty(), qPrintable(id + u'\n' + clippedWidgets.join(u'\n')));
        }
    }

    /// Ctrl++ enlarges the text and collapses the panes, without interrupting typing.
    void changesTextSizeByShortcuts()
    {
        LabWindow lab({1366, 768});
        lab.open(QStringLiteral("silence-sync"));
        Student student(lab.window());
        const auto positionText = lab.page().header()->findChild<QLabel*>(QStringLiteral("place"))->text();
        QVERIFY2(positionText.startsWith(QStringLiteral("Exercise 1 of ")) &&
                positionText.endsWith(QStringLiteral(", classroom timing")),
            qPrintable(positionText));
        student.key(Qt::Key_F, Qt::ControlModifier);
        student.type(QStringLiteral("cluster"));
        auto* field = lab.page().events()->filterField();
        const int defaultSize = Theme::letter();
        for (int i = 0; i < 9; ++i)
            student.key(Qt::Key_Plus, Qt::ControlModifier);
        QCOMPARE(Theme::letter(), 2 * defaultSize);
        QCOMPARE(QFontInfo(field->font()).pixelSize() > defaultSize, true); // although the field has a custom font
        QCOMPARE(QSettings().value(QStringLiteral("textSize")).toInt(), 200);
        QVERIFY(lab.page().panes()->collapseLevel() != Fold::Nothing);
        QVERIFY(field->isVisible() && field->hasFocus());
        QVERIFY(!lab.window().menuBar()->isVisible() && student.find(QStringLiteral("more")));
        student.type(QStringLiteral(" x"));
        QCOMPARE(field->text(), QStringLiteral("cluster x"));
        student.key(Qt::Key_0, Qt::ControlModifier);
        QCOMPARE(Theme::letter(), defaultSize);
        QCOMPARE(lab.page().panes()->collapseLevel(), Fold::Nothing);
        QVERIFY(field->hasFocus());
        for (int i = 0; i < 4; ++i)
            student.key(Qt::Key_Minus, Qt::ControlModifier);
        QCOMPARE(QSettings().value(QStringLiteral("textSize")).toInt(), 80);
        lab.picture(QStringLiteral("text-80"));
    }

    /// In a small window, the inspector would cover a node's action buttons. The first click on a node must therefore
    /// show the buttons, and only the second click opens the inspector.
    void showsNodeActionsBeforePagesInSmallWindow()
    {
        LabWindow lab({800, 600});
        lab.open(QStringLiteral("silence-sync"));
        Student student(lab.window());
        auto* inspector = lab.page().inspector();
        student.clickNode(QStringLiteral("alertmanager-2"));
        QVERIFY(!inspector->isVisible() && student.find(QStringLiteral("verb:Stop")));
        student.clickNode(QStringLiteral("alertmanager-2"));
        QVERIFY(inspector->isVisible());
        student.key(Qt::Key_2, Qt::ControlModifier);
        QVERIFY(inspector->tabs()->isAncestorOf(QApplication::focusWidget()));
        student.key(Qt::Key_Escape);
        QVERIFY(!inspector->isVisible() && lab.page().topology()->hasFocus());
    }

    /// F6 cycles through the guide, the tabs and the page. Ctrl+digit opens a page directly.
    void navigatesSmallWindowByKeyboard()
    {
        Theme::instance().setTextScale(1.5);
        LabWindow lab({1024, 640});
        lab.open(QStringLiteral("lose-one-prometheus"));
        Student student(lab.window());
        auto& page = lab.page();
        student.key(Qt::Key_1, Qt::ControlModifier);
        QVERIFY(page.topology()->hasFocus());
        student.key(Qt::Key_F6);
        QVERIFY(page.guide()->isAncestorOf(QApplication::focusWidget()));
        student.key(Qt::Key_F6);
        QVERIFY(page.panes()->tabs()->isAncestorOf(QApplication::focusWidget()));
        for (const char* tab : {"evidence", "story", "node"}) {
            student.key(Qt::Key_Right);
            QCOMPARE(page.panes()->tabs()->current(), tab);
        }
        QVERIFY(page.inspector()->isVisible() && !page.topology()->isVisible());
        student.key(Qt::Key_4, Qt::ControlModifier);
        QVERIFY(page.events()->isVisible() && page.bottomPane()->isAncestorOf(QApplication::focusWidget()));
        student.key(Qt::Key_F10);
        QVERIFY(student.waitFor([] { return QApplication::activePopupWidget() != nullptr; }));
        test::saveScreenshot(*QApplication::activePopupWidget(), QStringLiteral("small-menu"));
        student.key(Qt::Key_Escape);
    }

private:
    static QList<std::pair<QString, QWidget*>> panesToCheck(LabPage& page)
    {
        QList<std::pair<QString, QWidget*>> panes{{QStringLiteral("picture"), page.topology()},
            {QStringLiteral("node"), page.inspector()}, {QStringLiteral("events"), page.events()}};
        if (page.panes()->collapseLevel() == Fold::Everything)
            panes.append({QStringLiteral("guide"), page.guide()});
        return panes;
    }
};

HALAB_TEST(WindowSizeTest, "window_size")
#include "window_size_test.moc"
