// Tests the layout, collapsing and resizing of the lab page's panes: guide, topology view and bottom pane.

#include "app/lab_window.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "support/registry.h"

#include <QLineEdit>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace {

QRect paneRectInWindow(const QWidget* pane) { return {pane->mapTo(pane->window(), QPoint()), pane->size()}; }

} // namespace

class PanesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void laysOutPanesInDefaultPositions()
    {
        LabWindow lab;
        lab.open(QStringLiteral("silence-sync"));
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        student.clickNode(QStringLiteral("alertmanager-1"));
        const auto guide = paneRectInWindow(lab.page().guide()), canvas = paneRectInWindow(lab.page().run()->canvas()),
                   inspector = paneRectInWindow(lab.page().inspector());
        const auto pane = paneRectInWindow(lab.page().bottomPane());
        QVERIFY(guide.right() < canvas.left() && canvas.right() == lab.window().rect().right());
        QVERIFY(canvas.bottom() < pane.top() && pane.contains(inspector));
        QVERIFY(pane.left() == canvas.left() && pane.right() == canvas.right());
        QVERIFY(guide.bottom() >= pane.bottom());
        QVERIFY2(inspector.width() >= 340 && guide.width() >= 310, "the panes are narrower than usual");
        lab.pictures(QStringLiteral("panes"));
    }

    void aDoubleClickFoldsTheHistory()
    {
        LabWindow lab;
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        Student student(lab.window());
        auto* pane = lab.page().bottomPane();
        auto* tab = student.find<QToolButton>(QStringLiteral("tab:events"), pane);
        student.click(tab);
        student.rest();
        const int unfoldedHeight = pane->height();
        doubleClick(tab);
        QVERIFY(pane->isCollapsed());
        QVERIFY(!lab.page().events()->isVisible());
        QVERIFY(student.waitFor([&] { return pane->height() < unfoldedHeight / 2; }));
        QVERIFY(tab->isVisible()); // needed to unfold it again
        lab.pictures(QStringLiteral("panes-history-folded"));
        doubleClick(tab);
        QVERIFY(!pane->isCollapsed());
        QVERIFY(student.waitFor([&] { return pane->height() == unfoldedHeight; }));
        student.click(student.find(QStringLiteral("collapsePane")));
        QVERIFY(pane->isCollapsed());
        student.click(tab);
        QVERIFY(!pane->isCollapsed());
        student.click(student.find(QStringLiteral("collapsePane")));
        student.key(Qt::Key_F, Qt::ControlModifier); // filtering the events unfolds the pane
        QVERIFY(lab.page().events()->isVisible() && lab.page().events()->filterField()->hasFocus());
    }

    void remembersSplitterPositions()
    {
        int guide = 0, pane = 0;
        {
            LabWindow lab;
            lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
            dragSplitter(lab.page().guide(), QPoint(90, 0));
            dragSplitter(lab.page().bottomPane(), QPoint(0, -60));
            guide = lab.page().guide()->width();
            pane = lab.page().bottomPane()->height();
        }
        LabWindow lab;
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        QCOMPARE(lab.page().guide()->width(), guide);
        QCOMPARE(lab.page().bottomPane()->height(), pane);
        QVERIFY(guide > 430); // the default is 358
    }

private:
    /// Sends a click followed by a double-click event, as a real mouse does.
    static void doubleClick(QWidget* widget)
    {
        QVERIFY(widget && widget->isVisible());
        QTest::mouseClick(widget, Qt::LeftButton);
        QTest::mouseDClick(widget, Qt::LeftButton);
    }

    /// Drags the first handle of the splitter that contains `pane`.
    static void dragSplitter(QWidget* pane, QPoint offset)
    {
        QSplitter* splitter = nullptr;
        for (auto* parent = pane->parentWidget(); parent && !splitter; parent = parent->parentWidget())
            splitter = qobject_cast<QSplitter*>(parent);
        QVERIFY(splitter);
        auto* handle = splitter->handle(1);
        const auto from = handle->rect().center();
        QTest::mousePress(handle, Qt::LeftButton, {}, from);
        QTest::mouseMove(handle, from + offset);
        QTest::mouseRelease(handle, Qt::LeftButton, {}, from + offset);
    }
};

HALAB_TEST(PanesTest, "panes")
#include "panes_test.moc"
