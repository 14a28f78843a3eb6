// Tests that touch input can do what a mouse does: open context menus, show tooltips and scroll pages.

#include "app/lab_window.h"
#include "gui/kit/widgets/controls/touch_gestures.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_page.h"
#include "gui/views/topology/topology_view.h"
#include "support/real_time.h"

#include <QLabel>
#include <QMenu>
#include <QPointingDevice>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolTip>
#include <QVBoxLayout>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class TouchTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QPointingDevice> m_touchDevice{QTest::createTouchDevice()};
    int m_clicks = 0;

    /// Returns a visible scroll area with a column of buttons. Each has a tooltip and increments m_clicks.
    std::unique_ptr<QScrollArea> makePage()
    {
        auto page = std::make_unique<QScrollArea>();
        auto* content = new QWidget;
        auto* column = new QVBoxLayout(content);
        for (int i = 0; i < 40; ++i) {
            auto* button = new QPushButton(QString::number(i), content);
            button->setToolTip(QStringLiteral("It counts"));
            column->addWidget(button);
            connect(button, &QPushButton::clicked, this, [this] { ++m_clicks; });
        }
        page->setWidget(content);
        page->resize(200, 300);
        page->show();
        [&] { QVERIFY(QTest::qWaitForWindowActive(page.get())); }();
        return page;
    }

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        TouchGestures::install();
    }
    void init() { m_clicks = 0; }

    void tapClicksButton()
    {
        const auto page = makePage();
        auto* button = page->findChild<QPushButton*>();
        QTest::touchEvent(button, m_touchDevice.get()).press(0, button->rect().center(), button);
        QTest::touchEvent(button, m_touchDevice.get()).release(0, button->rect().center(), button);
        QCOMPARE(m_clicks, 1);
    }

    void doubleClickRequiresTapsAtSamePosition_data()
    {
        QTest::addColumn<QString>("second");
        QTest::addColumn<int>("doubleClicks");
        QTest::newRow("another tab") << "b" << 0;
        QTest::newRow("the same tab") << "a" << 1;
    }
    void doubleClickRequiresTapsAtSamePosition()
    {
        QFETCH(const QString, second);
        TabStrip tabs(nullptr);
        tabs.setTabs({{"a", "The first", {}}, {"b", "The second", {}}});
        tabs.resize(400, 50);
        tabs.show();
        QVERIFY(QTest::qWaitForWindowActive(&tabs));
        const QSignalSpy doubleClicks(&tabs, &TabStrip::doubleClicked);
        QTest::mouseClick(tabs.windowHandle(), Qt::MiddleButton); // resets Qt's double click detection
        const int interval = QApplication::doubleClickInterval();
        QApplication::setDoubleClickInterval(600'000); // long enough for a busy machine
        for (auto* tab : {tabs.button("a"), tabs.button(second)}) {
            QTest::touchEvent(tab, m_touchDevice.get()).press(0, tab->rect().center(), tab);
            QTest::touchEvent(tab, m_touchDevice.get()).release(0, tab->rect().center(), tab);
        }
        QApplication::setDoubleClickInterval(interval);
        QCOMPARE(tabs.current(), second);
        QTEST(int(doubleClicks.count()), "doubleClicks");
    }

    void dragScrollsWithoutClicking()
    {
        const auto page = makePage();
        auto* viewport = page->viewport();
        const QPoint from(80, 200);
        QTest::touchEvent(viewport, m_touchDevice.get()).press(0, from, viewport);
        for (int distance = 10; distance <= 120; distance += 10)
            QTest::touchEvent(viewport, m_touchDevice.get()).move(0, from - QPoint(0, distance), viewport);
        QTest::touchEvent(viewport, m_touchDevice.get()).release(0, from - QPoint(0, 120), viewport);
        QCOMPARE(page->verticalScrollBar()->value(), 120);
        QCOMPARE(m_clicks, 0);
    }

    void dragDoesNotActivateLink()
    {
        QScrollArea page;
        auto* label = new QLabel(QStringLiteral("<a href=\"a\">All of this is a link</a><br>").repeated(60));
        label->setTextInteractionFlags(Qt::LinksAccessibleByMouse);
        connect(label, &QLabel::linkActivated, this, [this] { ++m_clicks; });
        page.setWidget(label);
        page.resize(200, 300);
        page.show();
        QVERIFY(QTest::qWaitForWindowActive(&page));
        auto* viewport = page.viewport();
        const QPoint from(40, 200);
        QTest::touchEvent(viewport, m_touchDevice.get()).press(0, from, viewport);
        for (int distance = 10; distance <= 120; distance += 10)
            QTest::touchEvent(viewport, m_touchDevice.get()).move(0, from - QPoint(0, distance), viewport);
        QTest::touchEvent(viewport, m_touchDevice.get()).release(0, from - QPoint(0, 120), viewport);
        QCOMPARE(page.verticalScrollBar()->value(), 120);
        QCOMPARE(m_clicks, 0);
    }

    void longPressShowsTooltip()
    {
        const auto page = makePage();
        auto* button = page->findChild<QPushButton*>();
        QTest::touchEvent(button, m_touchDevice.get()).press(0, button->rect().center(), button);
        QVERIFY(button->isDown());
        QVERIFY(test::waitFor([&] { return !button->isDown(); })); // a long press cancels the click
        QTest::touchEvent(button, m_touchDevice.get()).release(0, button->rect().center(), button);
        QVERIFY(test::waitFor([] { return QToolTip::isVisible(); }));
        QCOMPARE(QToolTip::text(), QStringLiteral("It counts"));
        QCOMPARE(m_clicks, 0);
        QToolTip::hideText();
    }

    void longPressOpensNodeMenu()
    {
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        auto* topology = lab.page().topology();
        const auto at = topology->cardRect(QStringLiteral("alertmanager-1")).center().toPoint();
        QTest::touchEvent(topology, m_touchDevice.get()).press(0, at, topology);
        QVERIFY(student.waitFor([] { return QApplication::activePopupWidget() != nullptr; }));
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu && !menu->isEmpty());
        QTest::touchEvent(topology, m_touchDevice.get()).release(0, at, topology);
        QVERIFY(menu->isVisible()); // the menu stays open after the release
        menu->close();
    }
};

HALAB_REAL_TIME_TEST(TouchTest, "touch")
#include "touch_test.moc"
