// Tests the window at phone and small tablet sizes: every page fits, and on the tablet nothing is clipped.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/next_exercise_card.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/cluster/cluster_start.h"
#include "support/registry.h"

#include <QMenu>
#include <QScrollBar>
#include <QToolButton>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class SmallScreenTest : public QObject {
    Q_OBJECT

    /// Resizes the window to `size`, overriding its default minimum size as a small screen does.
    static void shrink(LabWindow& lab, const QSize& size)
    {
        lab.window().setMinimumSize(1, 1);
        lab.window().resize(size);
    }

    static void verifyPageFits(LabWindow& lab, Student& student, const QSize& size, const QString& name)
    {
        student.rest();
        const auto clippedWidgets = test::findClippedWidgets(lab.window());
        lab.picture(QStringLiteral("screen-%1-%2").arg(size.width()).arg(name));
        QVERIFY2(lab.window().size() == size, "something needs more room than there is");
        // The window's default minimum width, in pixels. In a narrower window, some tab and button labels may be
        // clipped.
        constexpr int unclippedWidthMin = 468;
        QVERIFY2(clippedWidgets.isEmpty() || size.width() < unclippedWidthMin,
            qPrintable(name + u'\n' + clippedWidgets.join(u'\n')));
    }

    /// Returns the widgets that reach beyond the window's right edge, scroll sideways, or have a wider menu.
    static QStringList findWidgetsBeyondEdge(const QWidget& window)
    {
        QStringList out;
        for (const auto* widget : window.findChildren<QWidget*>()) {
            if (!widget->isVisible() || widget->window() != &window)
                continue;
            const auto* area = qobject_cast<const QAbstractScrollArea*>(widget);
            const auto* bar = area ? area->horizontalScrollBar() : qobject_cast<const QScrollBar*>(widget);
            const auto* button = qobject_cast<const QToolButton*>(widget);
            auto* menu = button ? button->menu() : nullptr;
            if (menu)
                Q_EMIT menu->aboutToShow();
            if (widget->mapTo(&window, QPoint(widget->width(), 0)).x() > window.width() ||
                (bar && bar->orientation() == Qt::Horizontal && bar->maximum() > 0) ||
                (menu && menu->sizeHint().width() > window.width()))
                out << widget->metaObject()->className() + (u' ' + widget->objectName());
        }
        return out;
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void nextCardFitsItsLabelsOnPhone()
    {
        LabWindow lab;
        Student student(lab.window());
        shrink(lab, {390, 800});
        const auto labels = lab.window().findChild<NextExerciseCard*>()->findChildren<WrapLabel*>();
        QVERIFY(student.waitFor([&] {
            return std::ranges::all_of(labels, [](const WrapLabel* label) {
                return label->isHidden() || label->height() >= label->heightForWidth(label->width());
            });
        }));
    }

    void nothingLiesBeyondTheEdgeOfAPhone_data()
    {
        QTest::addColumn<QString>("page");
        for (const char* page : {"home", "clusters", "board", "exercise", "incident", "cluster"})
            QTest::newRow(page) << page;
    }

    void nothingLiesBeyondTheEdgeOfAPhone()
    {
        QFETCH(const QString, page);
        LabWindow lab;
        Student student(lab.window());
        shrink(lab, {390, 844});
        auto& opener = lab.window().labOpener();
        const QMap<QString, std::function<void()>> ways{{"home", [&] { opener.showStartPage(); }},
            {"clusters", [&] { opener.showClusterPage(); }}, {"board", [&] { opener.showIncidentBoard("on-call"); }},
            {"exercise", [&] { opener.open("lose-one-prometheus", {}); }},
            {"incident", [&] { opener.open("on-call", {.seed = 5}); }},
            {"cluster", [&] { opener.openCluster(clusterFromCounts({})); }}};
        ways[page]();
        if (lab.window().isInLab())
            QVERIFY(student.hurryUntil([&] { return student.snapshot() && student.snapshot()->guide.ready; }));
        for (const QString part : {"guide", "picture"}) {
            if (lab.window().isInLab())
                lab.page().showPage(part);
            student.rest();
            lab.picture(QStringLiteral("phone-%1-%2").arg(page, part));
            QCOMPARE(findWidgetsBeyondEdge(lab.window()).join(u'\n'), "");
            QCOMPARE(test::findClippedWidgets(lab.window()).join(u'\n'), "");
        }
    }

    void everyPageFits_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("phone") << QSize(390, 800);
        QTest::newRow("tablet") << QSize(800, 600);
    }

    void everyPageFits()
    {
        QFETCH(QSize, size);
        for (const bool hasDetails : {false, true}) {
            QSettings().setValue(QStringLiteral("details"), hasDetails);
            LabWindow lab;
            Student student(lab.window());
            shrink(lab, size);
            if (!hasDetails) {
                verifyPageFits(lab, student, size, QStringLiteral("home"));
                lab.window().labOpener().showClusterPage();
                verifyPageFits(lab, student, size, QStringLiteral("cluster"));
            }
            lab.open(QStringLiteral("silence-sync"));
            QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
            shrink(lab, size);
            const QStringList pages = hasDetails ? QStringList{QStringLiteral("guide"), QStringLiteral("picture"),
                                                       QStringLiteral("node"), QStringLiteral("events")}
                                                 : QStringList{QStringLiteral("guide"), QStringLiteral("picture")};
            for (const auto& page : pages) {
                lab.page().showPage(page);
                verifyPageFits(lab, student, size, page + (hasDetails ? QStringLiteral("-details") : QString()));
            }
        }
    }
};

HALAB_TEST(SmallScreenTest, "small_screen")
#include "small_screen_test.moc"
